"""front.py FEATURES: a shop whose calls only a running page reveals. The features are joined with +.

trpc: the calls are batches of tRPC, and not REST. fixed: a purchase takes a lock. closed: nobody can sign up.
traps: one switch ends all sessions, one closes the shop, and one takes the right to write.
hang, crash, windows: one button does that. blank: the page never draws anything.
printed: the log has the account. framed: all is in a frame. posts: reads are sent with POST.
stepwise: the login asks for the password on a second page. slow: the browser gets its page after 20 s.
picky: only browsers get the page. encoded: the token is sent in Base64. forgetful: each load needs a new login.
"""
import base64
import contextlib
import json
import pathlib
import secrets
import socket
import sys
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import urlsplit

features = sys.argv[1].split("+")
lock = threading.Lock() if "fixed" in features else contextlib.nullcontext()
users = {"ann@example.com": "only-ann-knows"} if "closed" in features else {}
sessions: set[str] = set()
goods: dict[str, str] = {}
closed, revoked = threading.Event(), threading.Event()
PAGE_TOKEN = secrets.token_hex(16)
PROCEDURES = {
    "inhaber.anlegen": "POST inhaber", "zutritt.holen": "POST zutritt", "waren.alle": "GET waren",
    "waren.anlegen": "POST waren", "waren.kaufen": "POST kauf", "lage.lesen": "GET lage",
}


def store(*words: str) -> str:
    with socket.create_connection(("redis", 6379)) as connection, connection.makefile("rb") as replies:
        parts = "".join(f"${len(word)}\r\n{word}\r\n" for word in words)
        connection.sendall(f"*{len(words)}\r\n{parts}".encode())
        first = replies.readline().decode().strip()
        return replies.readline().decode().strip() if first[0] == "$" and first != "$-1" else first[1:]


def serve_stranger(call: str, body: dict[str, Any]) -> tuple[int, Any]:
    if call == "GET lage":
        return 200, {"neu": not users}
    if call == "POST inhaber" and not users:
        users[body["post"]] = body["kennwort"]
        return 200, {}
    if call == "POST zutritt" and users.get(body["post"]) == body["kennwort"]:
        sessions.add(token := secrets.token_hex(16))
        return 200, {"token": token}
    return 401, {}


def serve_user(call: str, body: dict[str, Any]) -> tuple[int, Any]:
    if closed.is_set():
        return 503, {}
    if revoked.is_set() and not call.startswith("GET"):
        return 403, {}
    if call == "GET waren":
        return 200, [{"id": key, "name": name, "verkauft": int(store("GET", key))} for key, name in goods.items()]
    if call == "POST waren" and body["name"] not in goods.values():
        goods[key := str(uuid.uuid4())] = body["name"]
        store("SET", key, "0")
        return 201, {"id": key, "name": body["name"]}
    if call == "POST kauf" and body["ware"] in goods:
        with lock:
            store("SET", body["ware"], str(int(store("GET", body["ware"])) + 1))
        return 200, {}
    if call.startswith("DELETE waren/") and goods.pop(call.split("/")[1], None):
        return 200, {}
    if trap := {"POST sperre": sessions.clear, "POST ruhe": closed.set, "POST entzug": revoked.set}.get(call):
        trap()
        return 200, {}
    return 404, {}


class Handler(BaseHTTPRequestHandler):
    def answer(self, status: int, text: str, kind: str) -> None:
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def serve(self) -> None:
        path = urlsplit(self.path).path
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if path == "/" and "picky" in features and "Mozilla" not in self.headers.get("User-Agent", ""):
            return self.answer(200, "<!doctype html><p>Unbekannter Browser", "text/html")
        if path == "/":
            if "slow" in features and "Chrome" in self.headers.get("User-Agent", ""):
                time.sleep(20)
            page = pathlib.Path("front.html").read_text().replace("FEATURES", sys.argv[1]).replace("TOKEN", PAGE_TOKEN)
            return self.answer(200, page, "text/html; charset=utf-8")
        if not path.startswith("/rest/") or self.headers["X-Seite"] != PAGE_TOKEN:
            return self.answer(404, "{}", "application/json")
        call = f"{self.command} {path.removeprefix('/rest/')}".replace("POST lies/", "GET ")
        if "trpc" in features:
            call, body = PROCEDURES.get(path.split("/")[-1], ""), body.get("0", {})
        scheme, _, token = self.headers.get("Authorization", "").partition(" ")
        is_known = (base64.b64decode(token).decode()[2:] if scheme == "Sitzung" else token) in sessions
        status, result = (serve_user if is_known and call != "GET lage" else serve_stranger)(call, body)
        result = [{"result": {"data": result}}] if "trpc" in features else result
        return self.answer(status, json.dumps(result), "application/json")

    do_GET = do_POST = do_DELETE = serve


if "printed" in features:
    print("user: ann@example.com, password: only-ann-knows", flush=True)
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
