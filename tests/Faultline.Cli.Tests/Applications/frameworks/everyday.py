"""Three services in Flask. BUG names the one thing that the shop does wrong, if any."""

import os
import sys
import time
from pathlib import Path
from urllib.request import urlopen

from flask import Flask, request

BUG = os.environ.get("BUG")


def tips():
    app = Flask("tips")

    @app.get("/tip")
    def tip():
        time.sleep(0.1)
        return "buy two"

    return app


def store():
    app = Flask("store")
    flags = set()

    @app.route("/flags/<name>", methods=["GET", "POST"])
    def flag(name):
        old = name in flags
        if request.method == "POST":
            flags.add(name)
        return "set" if old else ""

    return app


def migrate():
    def is_set(name, data=None):
        return urlopen(f"http://store:8000/flags/{name}", data, timeout=5).read()

    if is_set("done"):
        return
    if is_set("begun", b"") and BUG == "lock":
        sys.exit("error: another migration is running")
    print("migrating", flush=True)
    time.sleep(3)
    is_set("done", b"")


def shop():
    migrate()
    app = Flask("shop")
    folder = Path("/tmp" if BUG == "volume" else "/data")
    notes = folder / os.environ["VERSION"]
    if (folder / "old").exists() and BUG != "format":
        (folder / "old").rename(notes)
    notes.touch()

    @app.route("/", methods=["GET", "POST"])
    def page():
        if request.method == "POST":
            notes.write_text(notes.read_text() + request.form["text"])
        links = "".join(f"<a href=/{name}>{name}</a>" for name in ["tip", "cart", "report"])
        return f"{links}<form method=post><input name=text></form><p>{notes.read_text()}"

    @app.get("/report")
    def report():
        time.sleep(5)
        return "all is well"

    @app.get("/cart")
    def cart():
        return urlopen("http://store:8000/flags/done", timeout=1).read()

    @app.get("/tip")
    def tip():
        for _ in range(5 if BUG == "retries" else 1):
            try:
                return urlopen("http://tips:8000/tip", timeout=None if BUG == "timeout" else 0.5).read()
            except OSError:
                continue
        return "no tip", 503

    return app
