"""POST / sells a ticket and queues it for printing. GET / shows how many tickets are sold and queued."""
import json
import signal
import socket
import sys
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2
import seats
from database import query


def redis(*words: str) -> int:
    with socket.create_connection(("redis", 6379), timeout=3) as connection:
        arguments = "".join(f"${len(word)}\r\n{word}\r\n" for word in words)
        connection.sendall(f"*{len(words)}\r\n{arguments}".encode())
        return int(connection.makefile().readline()[1:])


def show() -> str:
    return f"{query('SELECT count(*) FROM tickets')} tickets sold, {redis('LLEN', 'queue')} queued"


def sell() -> str:
    number = query("INSERT INTO tickets DEFAULT VALUES RETURNING number")
    redis("RPUSH", "queue", f"{number}")
    return f"Your ticket has the number {number}"


class Office(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.respond(show)

    def do_POST(self) -> None:
        self.respond(sell)

    def serve_seats(self) -> tuple[int, str]:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        authorization = self.headers.get("Authorization", "")
        status, result = seats.handle(self.command, self.path, authorization, json.loads(body or "{}"))
        return status, json.dumps(result)

    def respond(self, action: Callable[[], str]) -> None:
        try:
            status, text = self.serve_seats() if self.path in seats.PATHS else (200, action())
        except (OSError, ValueError, psycopg2.Error) as error:
            status, text = 500, f"error: {error}".strip()
            print(text)
        try:
            self.send_response_only(status)
            self.end_headers()
            self.wfile.write(f"{text}\n".encode())
        except ConnectionError:
            pass  # The client has stopped waiting.


signal.signal(signal.SIGTERM, lambda *_: sys.exit())
ThreadingHTTPServer(("", 8000), Office).serve_forever(poll_interval=60)
