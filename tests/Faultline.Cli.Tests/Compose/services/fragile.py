"""An echo server, and an application that depends on it. BUG names the one likely fix that the application lacks."""

import contextlib
import itertools
import os
import socket
import sys
import threading
import time
from collections.abc import Callable

BUG = os.environ.get("BUG")
FATAL = {"reconnect": OSError, "timeout-is-fatal": TimeoutError, "name-is-fatal": socket.gaierror}
# With a long poll, the application waits for the response instead of sleeping, so TCP has nothing to resend.
POLL = int(os.environ.get("POLL", "0"))
successes = [0.0]


def serve(port: int, handle: Callable[[socket.socket], None]) -> None:
    with socket.create_server(("", port)) as server:
        while True:
            threading.Thread(target=handle, args=[server.accept()[0]]).start()


def echo(peer: socket.socket) -> None:
    with peer, contextlib.suppress(OSError):
        while content := peer.recv(1):
            time.sleep(POLL)
            peer.sendall(content)


def respond(peer: socket.socket) -> None:
    with peer, peer.makefile("rb") as request, contextlib.suppress(OSError):
        while request.readline().strip():
            pass
        status = b"200 OK" if time.time() - successes[-1] < 4 else b"503 Unavailable"
        peer.sendall(b"HTTP/1.0 " + status + b"\r\nContent-Length: 0\r\n\r\n")


def converse(db: socket.socket) -> None:
    for number in itertools.count():
        db.sendall(request := bytes([number % 256]))
        with contextlib.suppress(*([TimeoutError] if BUG == "late-response" else [])):
            if not (response := db.recv(1)):
                raise ConnectionResetError
            if response == request:
                successes.append(time.time())
        time.sleep(0 if POLL else 1)


def work() -> None:
    host = "db"
    for attempt in itertools.count():
        try:
            with socket.create_connection((host, 7), timeout=None if BUG == "timeout" else 3) as db:
                host = db.getpeername()[0] if BUG == "address" else host
                converse(db)
        except OSError as error:
            has_worked = len(successes) > 1
            if has_worked and sys.argv[1] == "exiting":
                os._exit(1)
            if has_worked and isinstance(error, FATAL.get(BUG or "", ())):
                raise
            if not has_worked and BUG == "start" and attempt > 5:
                raise
            time.sleep(1)


if sys.argv[1] == "db":
    serve(7, echo)
os.makedirs("/tmp/lock", exist_ok=BUG != "lock")
threading.Thread(target=work).start()
serve(80, respond)
