"""The JSON API with which a clerk logs in and reserves seats."""
import hmac
import os
from contextlib import closing
from typing import Any

import psycopg2

Response = tuple[int, Any]

# A real application would keep its accounts and sessions in the database.
CLERK = {"user": "clerk", "password": "box-office-7"}
TOKEN = "token-of-the-clerk"


def operation(**fields: str) -> dict[str, Any]:
    properties = {name: {"type": kind} for name, kind in fields.items()}
    schema = {"type": "object", "required": list(fields), "properties": properties}
    return {"requestBody": {"content": {"application/json": {"schema": schema}}}}


OPENAPI = {
    "openapi": "3.1.0",
    "info": {"title": "Tickets", "version": "1"},
    "paths": {
        "/": {"get": {}},
        "/login": {"post": operation(user="string", password="string")},
        "/seats": {"get": {}, "post": operation(name="string")},
    },
}
PATHS = ["/openapi.json", "/login", "/seats"]


def reserve(cursor: Any, name: str) -> Response:
    cursor.execute("SELECT 1 FROM seats WHERE name = %s", [name])
    if cursor.fetchone():
        return 409, {"error": "this seat is taken"}
    cursor.execute("INSERT INTO seats (name) VALUES (%s) ON CONFLICT DO NOTHING", [name])
    return (201, {"name": name}) if cursor.rowcount else (409, {"error": "this seat is taken"})


def list_seats(cursor: Any) -> Response:
    cursor.execute("SELECT name FROM seats")
    return 200, [{"name": name} for (name,) in cursor]


def handle(method: str, path: str, authorization: str, body: Any) -> Response:
    if path == "/openapi.json":
        return 200, OPENAPI
    if path == "/login":
        return (200, {"token": TOKEN}) if body == CLERK else (401, {"error": "wrong user or password"})
    if not hmac.compare_digest(authorization.encode(), f"Bearer {TOKEN}".encode()):
        return 401, {"error": "log in first"}
    if method == "POST" and not (isinstance(body, dict) and isinstance(body.get("name"), str)):
        return 400, {"error": "name is required"}

    with closing(psycopg2.connect(os.environ["DATABASE"])) as database, database, database.cursor() as cursor:
        return reserve(cursor, body["name"]) if method == "POST" else list_seats(cursor)
