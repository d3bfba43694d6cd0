"""Has nine writes on PostgreSQL or MySQL. Three have races, of which only one shows in the rows."""

import json
import pathlib
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

IS_MYSQL, IS_FIXED = "mysql" in sys.argv, "fixed" in sys.argv
LOCK = " for update" if IS_FIXED else ""
BYTES = "blob" if IS_MYSQL else "bytea"
DIGITS = "(select 0 as d" + "".join(f" union all select {digit}" for digit in range(1, 10)) + ")"
SCHEMA = [
    "create table posts (id int primary key, stars int, title text)",
    "insert into posts values (1, 0, 'first')",
    "create table stars (post int, person int)",
    f"create table notes (id serial primary key, body text, raw {BYTES}, made timestamp(6) default now())",
    f"insert into notes (body) select 'old' from {DIGITS} a, {DIGITS} b, {DIGITS} c, {DIGITS} d",
    "create table replies (post int, foreign key (post) references posts (id) on delete cascade)",
    "insert into replies values (1)",
    "create table settings (name varchar(20) primary key, n int)",
    "insert into settings values ('copied', 0), ('filed', 0), ('a', 0), ('b', 0), ('c', 0), ('d', 0)",
]
remembered = {"copied": 0}
file = pathlib.Path("filed.txt")


def connect():
    if IS_MYSQL:
        import pymysql

        return pymysql.connect(host="db", user="app", password="example-pass", database="app")
    import psycopg2

    return psycopg2.connect("host=db user=app password=example-pass dbname=postgres sslmode=disable gssencmode=disable")


def one(cursor, sql):
    cursor.execute(sql)
    return (cursor.fetchone() or [None])[0]


def star(cursor):
    one(cursor, f"select stars from posts where id = 1{LOCK}")
    if not one(cursor, "select count(*) from stars where post = 1 and person = 7"):
        cursor.execute("insert into stars values (1, 7)")
        cursor.execute("update posts set stars = stars + 1 where id = 1")


def count_outside(cursor, name, read, write):
    """The row is always right. Its copy loses an update."""
    before = read()
    cursor.execute("update settings set n = n + 1 where name = %s", [name])
    write((read() if IS_FIXED else before) + 1)


def write(cursor, path):
    if path == "/star":
        star(cursor)
    elif path == "/notes":
        cursor.execute("insert into notes (body, raw) values (%s, %s)", ['it\'s "a", (b) \\ é', b"\x00\xff"])
    elif path == "/post":
        cursor.execute("delete from posts where id = 1")
    elif path == "/copied":
        count_outside(cursor, "copied", lambda: remembered["copied"], lambda n: remembered.update(copied=n))
    elif path == "/filed":
        count_outside(cursor, "filed", lambda: len(file.read_text()), lambda n: file.write_text("x" * n))
    else:
        cursor.execute("update settings set n = n + 1 where name = %s", [path[1:]])


def read(cursor):
    return {
        "stars": one(cursor, "select stars from posts"),
        "replies": one(cursor, "select count(*) from replies"),
        "notes": one(cursor, "select count(*) from notes"),
        "sum": int(one(cursor, "select sum(n) from settings where length(name) = 1")),
        "copied": remembered["copied"],
        "filed": len(file.read_text()),
    }


class Handler(BaseHTTPRequestHandler):
    def handle_request(self):
        connection = pool.pop() if pool else connect()
        try:
            cursor = connection.cursor()
            status, body = 200, read(cursor) if self.command == "GET" else write(cursor, self.path)
            connection.commit()
            pool.append(connection)
        except Exception:
            status, body = 503, None
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body or {}).encode())

    do_GET = do_POST = do_DELETE = handle_request


pool = []
while not pool:
    try:
        pool.append(connect())
    except Exception:
        time.sleep(0.5)
if not file.exists():
    for statement in SCHEMA:
        pool[0].cursor().execute(statement)
    pool[0].commit()
    file.write_text("")
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
