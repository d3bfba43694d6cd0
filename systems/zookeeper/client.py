"""Writes and reads a node of ZooKeeper, and prints each operation: python3 client.py n1 synced"""
import socket
import struct
import sys

from operations import operate, turns

SERVER, READS = sys.argv[1:]
CREATE, GET, SET, SYNC = 1, 4, 5, 9
NODE_EXISTS = -110


def text(value):
    return struct.pack(">i", len(value)) + value.encode()


class Connection:
    """A session with one server, which answers requests in their order."""

    def __init__(self, server):
        self.socket = socket.create_connection((server, 2181), timeout=2)
        self.number, self.is_usable = 0, True
        self.send(struct.pack(">iqiq", 0, 0, 4000, 0) + text("\0" * 16))
        self.receive()

    def send(self, content):
        self.socket.sendall(struct.pack(">i", len(content)) + content)

    def receive(self):
        (length,) = struct.unpack(">i", self.read(4))
        return self.read(length)

    def read(self, length):
        content = b""
        while len(content) < length:
            if not (more := self.socket.recv(length - len(content))):
                raise ConnectionError("the connection is closed")
            content += more
        return content

    def ask(self, kind, content):
        self.number += 1
        self.is_usable = False  # Until the answer has come.
        self.send(struct.pack(">ii", self.number, kind) + content)
        while True:
            answer = self.receive()
            number, _, error = struct.unpack(">iqi", answer[:16])
            if number == self.number:
                if error not in (0, NODE_EXISTS):
                    raise ConnectionError(f"error {error}")
                self.is_usable = True
                return answer[16:]


def create(connection):
    anyone = struct.pack(">ii", 1, 31) + text("world") + text("anyone")
    connection.ask(CREATE, text("/x") + text("") + anyone + struct.pack(">i", 0))


def get(connection):
    if READS == "synced":
        connection.ask(SYNC, text("/x"))
    content = connection.ask(GET, text("/x") + b"\0")
    (length,) = struct.unpack(">i", content[:4])
    return content[4:4 + length].decode() or None


connection = None
for kind, number in turns(["put", "get"], 0.3):
    try:
        if not (connection and connection.is_usable):
            connection = Connection(SERVER)
            create(connection)
        value = str(number)
        if kind == "put":
            operate("put", value, lambda: connection.ask(SET, text("/x") + text(value) + struct.pack(">i", -1)), key="x")
        else:
            operate("get", None, lambda: get(connection), key="x")
    except OSError:
        connection = None
