"""Publishes messages to a stream, reads all of it at the end, and prints each operation: python3 client.py n1"""
import contextlib
import json
import sys
import time

from connection import Connection
from operations import mixed_turns, operate
from stream import Stream

SERVERS = sorted(["n1", "n2", "n3"], key=lambda server: server != sys.argv[1])
ALWAYS = {"add": 20}
OPTIONAL = {"repeat": 10, "expect": 10, "delete": 5, "consume": 10, "step-down": 1}


def connect():
    for server in SERVERS:
        with contextlib.suppress(OSError):
            return Connection(server)
    raise ConnectionError("no server can be reached")


def until_answered(act):
    """Tries again with a new connection until there is a result."""
    while True:
        with contextlib.suppress(OSError):
            if (result := act(connect())) not in (None, False):
                return result
        time.sleep(0.5)


STREAM = json.dumps({"name": "set", "subjects": ["set"], "num_replicas": 3, "storage": "file"})
until_answered(lambda connection: "config" in connection.request("$JS.API.STREAM.CREATE.set", STREAM))
stream, connection = Stream(), None
for kind, element in mixed_turns(ALWAYS, OPTIONAL):
    with contextlib.suppress(OSError):
        connection, step = connection or connect(), getattr(stream, kind.replace("-", "_"))
        if not operate("add", element, lambda: step(connection, element), step=kind):
            connection = None
time.sleep(5)
operate("read", None, lambda: until_answered(stream.read))
