"""Usage: counters.py N. Each POST adds one to the counter that its path names in letters, and GET gives their sum."""

import json
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from importlib import import_module
from typing import Any

DIGITS = str.maketrans("abcdefghij", "0123456789")
driver = import_module("psycopg2")
pool: list[Any] = []


def connect() -> Any:
    """Waits until the database accepts a connection."""
    while True:
        try:
            return driver.connect("host=db user=app dbname=postgres sslmode=disable gssencmode=disable")
        except driver.OperationalError:
            time.sleep(0.5)


def transact(*statements: str) -> object:
    """Runs statements in one transaction, and returns the first row of the last one."""
    connection = pool.pop() if pool else connect()
    cursor = connection.cursor()
    for statement in statements:
        cursor.execute(statement)
    row = cursor.fetchone()
    connection.commit()
    pool.append(connection)
    return row


class Handler(BaseHTTPRequestHandler):
    """Serves the counters."""

    def do_GET(self) -> None:
        """Gives the sum."""
        self.respond("select sum(n)::int from counters")

    def do_POST(self) -> None:
        """Adds one to a counter."""
        number = int(self.path.removeprefix("/count-").translate(DIGITS))
        self.respond(f"update counters set n = n + 1 where id = {number} returning n")

    def respond(self, statement: str) -> None:
        """Sends the result of a statement."""
        try:
            status, body = 200, transact(statement)
        except driver.Error:
            status, body = 503, None
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


transact(
    "create table if not exists counters (id int primary key, n int)",
    f"insert into counters select generate_series(1, {int(sys.argv[1])}), 0 on conflict do nothing",
    "select 1",
)
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
