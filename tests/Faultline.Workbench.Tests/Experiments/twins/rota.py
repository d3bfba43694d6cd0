"""A service on PostgreSQL. Each group of routes has one bug, unless FIXED is true."""
import json
import os
import queue
import threading
import time
import traceback
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

FIXED = os.environ["FIXED"] == "true"
SCHEMA = """
    create table if not exists people (id serial primary key);
    create table if not exists shifts (person int);
    create table if not exists leaves (person int);
    create table if not exists stock as select 1 as id, 100 as n;
    create table if not exists till as select 1 as id, 0 as n;
    create table if not exists prints (id serial primary key, state text);
"""
pool = queue.Queue()


def connect():
    return psycopg2.connect("host=db user=app dbname=postgres sslmode=disable gssencmode=disable")


def run(db, sql, *values):
    cursor = db.cursor()
    cursor.execute(sql, values)
    return cursor.fetchall() if cursor.description else []


def book(db, table, other, person):
    """Nobody can have both a shift and a leave."""
    if FIXED:
        run(db, "select 1 from people where id = %s for update", person)
    if run(db, f"select 1 from {other} where person + 0 = %s", person):
        return 409, {}
    run(db, f"insert into {table} values (%s)", person)
    return 201, {}


def trade(db, tables):
    for table in sorted(tables) if FIXED else tables:
        run(db, f"update {table} set n = n + 1 where id = 1")
    return 200, {}


def finish(number):
    time.sleep(0.1)
    db = connect()
    run(db, "update prints set state = 'done' where id = %s", number)
    db.commit()
    db.close()


def order_print(db):
    time.sleep(0.2)
    number = run(db, "insert into prints (state) values ('waiting') returning id")[0][0]
    if FIXED:
        db.commit()
    threading.Thread(target=finish, args=[number]).start()
    return 202, {}


def route(db, request):
    match request:
        case ["POST", "people"]:
            return 201, {"id": run(db, "insert into people default values returning id")[0][0]}
        case ["GET", "people", number]:
            return (200 if run(db, "select 1 from people where id = %s", number) else 404), {}
        case ["POST", "shifts"]:
            return book(db, "shifts", "leaves", 1)
        case ["POST", "leaves"]:
            return book(db, "leaves", "shifts", 1)
        case ["POST", "sales"]:
            return trade(db, ["stock", "till"])
        case ["POST", "refunds"]:
            return trade(db, ["till", "stock"])
        case ["POST", "prints"]:
            return order_print(db)
        case ["GET", "prints"]:
            return 200, [{"state": state} for (state,) in run(db, "select state from prints")]
    counts = {table: run(db, f"select count(*) from {table}")[0][0] for table in ("people", "shifts", "leaves")}
    return 200, {**counts, "stock": run(db, "select n from stock")[0][0]}


def respond(request):
    db = pool.get(timeout=2)
    status = 500
    try:
        status, body = route(db, request)
        db.commit()
        return status, body
    finally:
        db.rollback()
        if FIXED or status != 404:
            pool.put(db)


class Handler(BaseHTTPRequestHandler):
    def serve(self):
        try:
            status, body = respond([self.command, *self.path.split("/")[1:]])
        except Exception:
            traceback.print_exc()
            status, body = 500, {}
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_GET = do_POST = serve


first = connect()
run(first, SCHEMA)
first.commit()
for _ in range(10):
    pool.put(connect())
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
