"""A service on SQLite and files. Each group of routes has one bug, unless FIXED is true."""
import json
import os
import sqlite3
import threading
import time
import traceback
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

FIXED = os.environ["FIXED"] == "true"
SEAT_LOCK = threading.Lock()
SCHEMA = f"""
    pragma journal_mode = {os.environ["JOURNAL"]};
    create table if not exists orders (id integer primary key);
    create table if not exists invoices (id integer primary key);
    create table if not exists likes (id integer primary key);
    create table if not exists posts as select 0 as like_count;
    create table if not exists tags (name text unique);
    create table if not exists exports (id integer primary key, status text);
    create table if not exists photos (id integer primary key);
    create table if not exists seats (id integer primary key);
    create table if not exists polls (id integer primary key, score integer);
    create table if not exists voters (name text);
    create table if not exists imports (id integer primary key, status text);
    create table if not exists wallets as select 0 as balance;
    create table if not exists events (id text primary key);
"""


def connect():
    db = sqlite3.connect("kiosk.db", isolation_level=None)
    db.row_factory = sqlite3.Row
    return closing(db)


def rows(db, sql, *values):
    return [dict(row) for row in db.execute(sql, values)]


def order(db):
    db.execute("begin")
    db.execute("insert into orders default values")
    if not FIXED:
        db.execute("commit")
        db.execute("begin")
    db.execute("insert into invoices default values")
    db.execute("commit")
    return 201, {}


def like(db):
    count = rows(db, "select * from posts")[0]["like_count"]
    db.execute("begin immediate")
    db.execute("insert into likes default values")
    db.execute(f"update posts set like_count = {'like_count' if FIXED else count} + 1")
    db.execute("commit")
    return 201, {}


def tag(db):
    if not rows(db, "select * from tags where name = 'tea'"):
        db.execute(f"insert {'or ignore' if FIXED else ''} into tags values ('tea')")
    return 200, {}


def receive(db, event):
    db.execute("begin immediate")
    if db.execute("insert or ignore into events values (?)", [event]).rowcount or not FIXED:
        db.execute("update wallets set balance = balance + 5")
    db.execute("commit")
    return 200, {}


def start_import(db):
    number = db.execute("insert into imports (status) values ('running')").lastrowid
    threading.Timer(1, finish_import, [number]).start()
    return 202, {"id": number}


def finish_import(number):
    condition = "and status = 'running'" if FIXED else ""
    with connect() as db:
        db.execute(f"update imports set status = 'done' where id = ? {condition}", [number])


def boost(db, number):
    score = rows(db, "select * from polls where id = ?", number)[0]["score"]
    db.execute(f"update polls set score = {'score' if FIXED else score} + 10 where id = ?", [number])
    return 200, {}


def cancel(db, table, number):
    sql = f"update {table} set status = 'cancelled' where id = ? and status != 'done'"
    return (200 if db.execute(sql, [number]).rowcount else 409), {}


def upload(db):
    if FIXED:
        db.execute("begin")
    number = db.execute("insert into photos default values").lastrowid
    with open(f"photo-{number}", "w") as file:
        file.write("cheese")
    if FIXED:
        db.execute("commit")
    return 201, {"id": number}


def reserve(db):
    if not SEAT_LOCK.acquire(timeout=3):
        raise TimeoutError("the seats are locked")
    if rows(db, "select * from seats"):
        if FIXED:
            SEAT_LOCK.release()
        return 409, {}
    try:
        db.execute("insert into seats default values")
    finally:
        SEAT_LOCK.release()
    return 201, {}


def vote(db, number, user):
    score = rows(db, "select * from polls where id = ?", number)[0]["score"]
    db.execute("begin immediate")
    if rows(db, "select * from voters where name = ?", user):
        return 409, {}
    db.execute("insert into voters values (?)", [user])
    db.execute(f"update polls set score = {'score' if FIXED else score} + 1 where id = ?", [number])
    db.execute("commit")
    return 200, {}


def save_theme():
    name = "theme.new" if FIXED else "theme.json"
    old = load("theme.json")
    with open(name, "w") as file:
        json.dump({**old, "dark": True}, file)
    if FIXED:
        os.rename(name, "theme.json")
    return 200, {}


def load(name):
    with open(name) as file:
        return json.load(file)


def route(db, request, user, body):
    match request:
        case ["POST", "orders"]:
            return order(db)
        case ["GET", "orders"]:
            return 200, {table: len(rows(db, f"select * from {table}")) for table in ("orders", "invoices")}
        case ["POST", "likes"]:
            return like(db)
        case ["POST", "tags"]:
            return tag(db)
        case ["POST", "exports"]:
            return 202, {"id": db.execute("insert into exports (status) values ('queued')").lastrowid}
        case ["POST", "exports" | "imports" as table, number, "cancel"]:
            return cancel(db, table, number)
        case ["POST", "imports"]:
            return start_import(db)
        case ["POST", "webhooks", "bank"]:
            return receive(db, json.loads(body)["event_id"])
        case ["POST", "polls", number, "boost"]:
            return boost(db, number)
        case ["POST", "photos"]:
            return upload(db)
        case ["GET", "photos", number, "content"]:
            with open(f"photo-{number}") as file:
                return 200, {"content": file.read()}
        case ["POST", "seats"]:
            return reserve(db)
        case ["POST", "polls"]:
            return 201, {"id": db.execute("insert into polls (score) values (0)").lastrowid}
        case ["POST", "polls", number, "votes"]:
            return vote(db, number, user)
        case ["PUT", "theme"]:
            return save_theme()
        case ["GET", "theme"]:
            return 200, load("theme.json")
        case ["GET", "report"]:
            return 200, 1 / 0
        case ["GET", "posts" | "tags" | "exports" | "photos" | "seats" | "polls" | "imports" | "wallets" as table]:
            return 200, rows(db, f"select * from {table}")
    return 404, {}


class Handler(BaseHTTPRequestHandler):
    def serve(self):
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        request = [self.command, *self.path.split("/")[1:]]
        try:
            with connect() as db:
                status, body = route(db, request, self.headers["Authorization"], sent)
        except Exception:
            traceback.print_exc()
            status, body = 500, {}
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_GET = do_POST = do_PUT = serve


def export():
    with connect() as db:
        while True:
            time.sleep(5)
            for job in rows(db, "select * from exports where status = 'queued'"):
                db.execute("update exports set status = 'running' where id = ? and status = 'queued'", [job["id"]])
                time.sleep(1)
                condition = "and status = 'running'" if FIXED else ""
                db.execute(f"update exports set status = 'done' where id = ? {condition}", [job["id"]])


def count_daily():
    while True:
        time.sleep(24 * 3600)
        with connect() as db:
            db.execute("update posts set like_count = (select count(*) from likes)")


with connect() as first:
    first.executescript(SCHEMA)
if not os.path.exists("theme.json"):
    with open("theme.json", "w") as theme:
        theme.write("{}")
for task in (export, count_daily):
    threading.Thread(target=task, daemon=True).start()
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
