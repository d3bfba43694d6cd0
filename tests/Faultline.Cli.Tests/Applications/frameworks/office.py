"""Replicas, a worker, a lease, a cache, a pool and two stubs: office.py api|worker TWIN. Each has a bug if faulty."""

import signal
import smtplib
import sys
import threading
import time
from contextlib import contextmanager
from urllib.request import Request, urlopen

import pymysql
import redis

FIXED = sys.argv[2] == "fixed"
store = redis.Redis("redis", decode_responses=True)
pool = threading.Semaphore(4)


@contextmanager
def session():
    with pool, pymysql.connect(host="db", user="root", database="shop", autocommit=True) as connection:
        cursor = connection.cursor()

        def sql(text):
            cursor.execute(text)
            return (cursor.fetchone() or [cursor.rowcount])[0]

        yield sql


def query(text):
    with session() as sql:
        return sql(text)


def work():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    while True:
        job = (FIXED and store.lindex("taken", 0)) or store.blmove("jobs", "taken", 0)
        time.sleep(2)
        store.sadd("printed", job)
        store.lrem("taken", 1, job)


def serve():
    from flask import Flask

    with session() as sql:
        if FIXED:
            sql("SELECT GET_LOCK('seed', 600)")
        sql("CREATE TABLE IF NOT EXISTS plans (name TEXT)")
        if not sql("SELECT count(*) FROM plans"):
            sql("INSERT INTO plans VALUES ('free')")

    app = Flask("office")

    @app.get("/openapi.json")
    def document():
        paths = {}
        for rule in app.url_map.iter_rules():
            if rule.endpoint not in ("static", "document"):
                paths.setdefault(rule.rule, {})["post" if "POST" in rule.methods else "get"] = {}
        return {"openapi": "3.1.0", "paths": paths}

    @app.get("/totals")
    def totals():
        return {"printed": store.scard("printed"), "votes": store.get("votes")}

    @app.post("/prints")
    def enqueue():
        store.rpush("jobs", store.incr("job"))
        return {}, 202

    @app.post("/votes")
    def vote():
        if not store.set("lock", 1, nx=True, ex=30):
            return {}, 409
        votes = int(store.get("votes") or 0)
        store.incr("votes") if FIXED else store.set("votes", votes + 1)
        store.delete("lock")
        return {}

    @app.get("/likes")
    def likes():
        total = store.get("likes")
        if total is None:
            total = query("SELECT total FROM likes")
            store.set("likes", total, ex=60 if FIXED else None)
        return {"likes": int(total)}

    @app.post("/likes")
    def like():
        with session() as sql:
            total = sql("SELECT total FROM likes")
            sql("UPDATE likes SET total = total + 1") if FIXED else query(f"UPDATE likes SET total = {total + 1}")
        store.delete("likes")
        return {}

    @app.post("/subscription")
    def subscribe():
        if query("SELECT count(*) FROM invoices"):
            return {}, 409
        urlopen(Request("https://bank.test/charges", b"{}", {"Idempotency-Key": "one"} if FIXED else {})).read()
        query("INSERT IGNORE INTO invoices VALUES (1)")
        return {}

    @app.post("/welcome")
    def welcome():
        if query("SELECT count(*) FROM orders") or (not query("INSERT IGNORE INTO orders VALUES (1)") and FIXED):
            return {}, 409
        with smtplib.SMTP("mail.test") as server:
            server.sendmail("shop@example.com", "user@example.com", "Welcome")
        return {}

    app.run("0.0.0.0", 8000)


work() if sys.argv[1] == "worker" else serve()
