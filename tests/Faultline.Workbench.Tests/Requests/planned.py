"""planned.py [fixed] [large]: a shop whose writes work only in a certain order, and with certain values."""

import json
import re
import socket
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TEXT, NUMBER = {"type": "string"}, {"type": "integer"}
NEXT = {"open": ["dropped", "billed"]}
regions, orders, switches = [], {}, {}


def operation(required, **properties):
    schema = {"required": required, "properties": properties}
    return {"requestBody": {"content": {"application/json": {"schema": schema}}}}


PATHS = {
    "/stocktaking": {"post": operation(["on"], on={"type": "boolean"})},
    "/orders": {"post": operation(["regionId"], regionId=NUMBER, a=NUMBER, b=NUMBER, c=NUMBER, tags={"type": "array"})},
    "/orders/{id}": {"get": {}, "patch": operation([], title=TEXT, note=TEXT)},
    "/orders/{id}/payments": {"post": operation([])},
    "/orders/{id}/state": {"post": operation(["state"], state=TEXT)},
    "/merges": {"post": operation(["fromOrderId", "toOrderId"], fromOrderId=NUMBER, toOrderId=NUMBER)},
    "/pause": {"patch": operation([])},
    "/regions": {"post": operation(["mark"], mark=TEXT), "delete": {}},
}
if "large" in sys.argv:
    PATHS |= {f"/{first}{second}": {"get": {}} for first in "abcdefgh" for second in "abcdefgh"}


def store(*words):
    with socket.create_connection(("redis", 6379)) as link, link.makefile(newline="\r\n") as lines:
        link.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
        first = lines.readline().strip()
        return lines.readline().strip() if first[0] == "$" and first != "$-1" else ""


def fields(number):
    return {name: store("HGET", f"order:{number}", name) for name in ("title", "note")}


def on_order(method, number, action, body):
    state = orders[number]
    if method == "GET":
        return 200, {"id": number, "state": state, "nextStates": NEXT.get(state, [])} | fields(number)
    if method == "PATCH":
        changed = body if "fixed" in sys.argv else fields(number) | body
        store("HSET", f"order:{number}", *[word for pair in changed.items() for word in pair])
        return 200, {}
    if action == "/payments":
        return (201, {}) if state == "billed" else (409, {"error": "not yet"})
    if body.get("state") not in NEXT.get(state, []):
        return 409, {"error": "no such step"}
    orders[number] = body["state"]
    return 200, {}


def respond(method, path, body):
    if path == "/openapi.json":
        return 200, {"openapi": "3.0.0", "paths": PATHS}
    if method != "GET" and path in ("/stocktaking", "/pause"):
        switches["closed"] = True
        return 200, {}
    if method != "GET" and switches:
        return 503, {"error": "closed"}
    if method == "DELETE":
        return 200, {}
    if method == "POST" and path == "/regions":
        if not re.fullmatch("[A-Z]{3}", body.get("mark", "")):
            return 422, {"error": "mark is invalid"}
        regions.append(70 + len(regions))
        return 201, {"id": regions[-1]}
    if method == "POST" and path == "/orders" and body.get("regionId") in regions:
        orders[number := 40 + len(orders)] = "open"
        for tag in body.get("tags", []):
            store("SADD", "tags", tag)
        return 201, {"id": number}
    if path == "/merges" and {body.get("fromOrderId"), body.get("toOrderId")} <= set(orders):
        return 200, {}
    match = re.fullmatch(r"/orders/(\d+)(/\w+)?", path)
    return on_order(method, int(match[1]), match[2], body) if match and int(match[1]) in orders else (404, {})


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, body = respond(self.command, self.path, json.loads(text or "{}"))
        data = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(data))
        self.end_headers()
        self.wfile.write(data)

    def do_POST(self):
        self.do_GET()

    def do_DELETE(self):
        self.do_GET()

    def do_PATCH(self):
        self.do_GET()


ThreadingHTTPServer(("", 8000), Handler).serve_forever()
