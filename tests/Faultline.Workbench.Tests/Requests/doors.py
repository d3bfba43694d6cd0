"""doors.py FEATURES: a list of notes, behind the ways in that the words of FEATURES name."""

import json
import re
import secrets
import smtplib
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl

has = set(sys.argv[1].split("+")).__contains__
users = {"admin": "admin"} if has("default") else {"ann": "only-ann-knows"} if has("closed") else {}
sessions, awaited, refreshes, notes, issued = {}, {}, set(), [], set()
IS_SERVED = not (has("file") or has("graphql") or has("below"))
DOCUMENT = "/private/about" if has("hidden") else "/openapi.json" if IS_SERVED else None
LINKS = "<a href=/shelf?page=1>Shelf</a> <a href=/tidy?csrf_token=7>Tidy</a>"
SCRIPT = """
    send(context, "POST", "/api/users", { email, password }); send(context, "POST", "/api/login", { email, password });
    fetch("/api/notes"); send(context, "POST", "/api/notes", { text });
"""


def operation(*names):
    schema = {"required": names, "properties": {name: {"type": "string"} for name in names}}
    return {"post": {"requestBody": {"content": {"application/json": {"schema": schema}}}}}


def document():
    paths = {"/api/notes": operation("text") | {"get": {}}}
    if not has("forms"):
        paths["/api/login"] = operation("email", "password", *["csrfToken"] * has("csrf-json"))
        paths["/api/setup" if has("wizard") else "/api/users"] = operation("email", "password")
    if has("console"):
        paths["/api/gone"] = operation("text")
    if has("keys"):
        paths["/api/sdk"] = {"get": {}}
    if has("csrf-json"):
        paths["/api/csrf"] = {"get": {}}
    if has("mail") and not has("forms"):
        paths["/api/verify"] = operation("token")
    if has("refresh"):
        paths["/api/refresh"] = operation("refreshToken")
    return {"openapi": "3.0.0", "paths": paths}


def form(action, *names):
    fields = "".join(f"<input name={name} type={'password' if 'password' in name else 'text'}>" for name in names)
    return f"<html><form method=post action={action}>{fields}<button>Go</button></form></html>"


def token():
    issued.add(value := secrets.token_hex(12))
    return value


class Handler(BaseHTTPRequestHandler):
    def reply(self, status, body="", *headers):
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        self.send_header("Content-Type", "text/html" if isinstance(body, str) else "application/json")
        self.send_header("Content-Length", len(data))
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def cookie(self, name):
        return dict(parse_qsl(self.headers.get("Cookie", ""), separator="; ")).get(name)

    def user(self):
        return sessions.get(self.cookie("sid") or self.headers.get("Authorization", "").removeprefix("Token "))

    def home(self):
        if has("wizard") and not users:
            self.reply(302, "", ("Location", "/install"))
        elif has("manager") and len(users) != 1:
            self.reply(302, "", ("Location", "/shops"))
        elif not self.user():
            self.reply(302, "", ("Location", "/login"))
        elif has("change") and users.get("admin") == "admin":
            self.reply(200, form("/password", "old_password", "password", "password2") + "<a href=/logout>Out</a>")
        else:
            self.reply(200, "<html><a href=/logout>Out</a>" + LINKS * has("links"))

    def do_GET(self):
        path = self.path.split("?")[0]
        pages = {
            "/login": form("/login", "email", "password") + "<a href=/register>New</a>" * has("open")
            + "<a href=/shops>All shops</a>" * has("manager"),
            "/shops": form("/shops/new", "title", "email", "password", "phone"),
            "/install": form("/install?step=2", "title"),
            "/register": form("/register", "email", "password", "password2"),
        }
        if path == DOCUMENT:
            self.reply(*((401, {}) if has("private") and not self.user() else (200, document())))
        elif path == "/robots.txt" and has("below"):
            self.reply(200, "Disallow: /desk/")
        elif path == "/desk/" and has("below"):
            self.reply(200, f"<html><script>{SCRIPT}</script></html>")
        elif path == "/api/sdk":
            self.reply(401, {"error": "only a key of an SDK may read this"})
        elif path == "/api/csrf":
            self.reply(200, {"csrfToken": token()})
        elif path == "/api/notes":
            self.reply(*((200, notes) if self.user() else (401, {"error": "who are you?"})))
        elif path == "/" and has("forms"):
            self.home()
        elif path in pages and has("forms"):
            self.reply(200, pages[path])
        elif path in ("/shelf", "/tidy"):
            self.reply(200, f"<html>{path}")
        elif path.startswith("/confirm/"):
            self.reply(200, form(path))
        else:
            self.unknown()

    def unknown(self):
        if not has("console"):
            self.reply(404, {})
        elif self.path == "/console/":
            self.reply(200, "<html>The console</html>")
        else:
            self.reply(307, "", ("Location", "/console/"))

    def log_in(self, body):
        email = body.get("email")
        is_forged = has("csrf-json") and body.get("csrfToken") not in issued
        if is_forged or users.get(email, 0) != body.get("password") or email in awaited.values():
            return self.reply(*((200, "<html>Wrong</html>") if has("forms") else (401, {"error": "wrong password"})))
        sessions[session := token()] = email
        cookies = [("Set-Cookie", f"sid={session}; Path=/")]
        if has("csrf-cookie"):
            cookies.append(("Set-Cookie", f"XSRF-TOKEN={token()}; Path=/"))
        refreshes.add(refresh := token())
        if has("forms"):
            return self.reply(303, "", ("Location", "/"), *cookies)
        return self.reply(200, {"token": session, "refreshToken": refresh}, *([] if has("token") else cookies))

    def sign_up(self, body):
        if not (has("open") or has("manager") or self.user() == "admin" or (has("wizard") and not users)):
            return self.reply(403, {"error": "sign-ups are closed"})
        if not body.get("email") or not body.get("password"):
            return self.reply(400, {"error": "email and password are required"})
        users[body["email"]] = body["password"]
        if has("mail"):
            awaited[key := token()] = body["email"]
            with smtplib.SMTP("smtp.example.com") as server:
                server.sendmail("a@example.com", body["email"], f"Subject: Hi\n\nhttps://example.com/confirm/{key}")
        return self.reply(303, "", ("Location", "/login")) if has("forms") else self.reply(201, {})

    def add_note(self, body):
        if not self.user() or (has("change") and users.get("admin") == "admin"):
            return self.reply(401, {})
        if has("csrf-cookie") and self.headers.get("X-XSRF-Token", 0) != self.cookie("XSRF-TOKEN"):
            return self.reply(403, {"error": "forged"})
        if has("origin") and not self.headers.get("Origin"):
            return self.reply(403, {"error": "the Origin is missing"})
        notes.append({"id": len(notes) + 1, "text": body.get("text")})
        return self.reply(201, notes[-1])

    def graphql(self, body):
        field, values = re.search(r"\{ (\w+)", body["query"])[1], body.get("variables", {})
        if field.startswith("__"):
            return {"errors": [{"message": "introspection is off", "locations": []}]}
        if field == "login":
            if users.get(values["username"]) != values["password"]:
                return {"data": {field: {"__typename": "WrongPasswordError", "message": "wrong"}}}
            sessions[session := token()] = values["username"]
            return {"data": {field: {"__typename": "Session", "token": session}}}
        if not self.user():
            return {"errors": [{"message": "no", "extensions": {"code": "UNAUTHENTICATED"}}]}
        if field == "addNote":
            notes.append({"__typename": "Note", "id": f"n{len(notes)}", "text": values["text"]})
        found = [note for note in notes if note["id"] == values.get("id", note["id"])]
        if field == "notes":
            return {"data": {field: found}}
        return {"data": {field: found[-1]}} if found else {"errors": [{"message": "not found"}]}

    def do_POST(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        body = json.loads(text) if text.startswith("{") else dict(parse_qsl(text))
        if self.path == "/graphql" and has("graphql"):
            self.reply(200, self.graphql(body))
        elif self.path.endswith("/login"):
            self.log_in(body)
        elif self.path == "/install?step=2":
            self.reply(200, form("/install?step=3", "email", "password"))
        elif self.path in ("/api/users", "/api/setup", "/register", "/install?step=3", "/shops/new"):
            self.sign_up(body)
        elif self.path == "/password" and body.get("old_password") == "admin" != body.get("password"):
            users["admin"] = body["password"]
            self.reply(303, "", ("Location", "/"))
        elif self.path == "/api/verify" or self.path.startswith("/confirm/"):
            self.reply(200 if awaited.pop(body.get("token") or self.path.split("/")[-1], None) else 400, {})
        elif self.path == "/api/refresh":
            self.reply(200 if body.get("refreshToken") in refreshes else 401, {})
        elif self.path == "/api/notes":
            self.add_note(body)
        else:
            self.unknown()


HTTPServer(("", 8000), Handler).serve_forever()
