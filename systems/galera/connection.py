"""Talks to MariaDB servers, as its own libraries do."""
import socket
import struct

from operations import Answers, Refused

# A conflict with another transaction, a changed row, a timeout of a lock, and a server that is not ready.
ROLLED_BACK = {1213, 1020, 1205, 1047}


class Connection:
    """A connection as root, without a password."""

    def __init__(self, server):
        self.socket = socket.create_connection((server, 3306), timeout=2)
        self.answers = Answers(self.socket)
        self.read()
        self.send(1, struct.pack("<IIB23x", 0x8201, 1 << 24, 8) + b"root\0\0")
        self.read()

    def ask(self, query):
        """Runs a query, and returns the first column of its rows, which must be shorter than 64 KB."""
        self.send(0, b"\3" + query.encode())
        if self.read()[0] == 0:
            return []
        self.read_list()
        return [row[3:].decode() if row[0] == 0xfc else row[1:].decode() for row in self.read_list()]

    def send(self, number, content):
        self.socket.sendall(struct.pack("<I", len(content) | number << 24) + content)

    def read_list(self):
        packets = []
        while (packet := self.read())[0] != 0xfe:
            packets.append(packet)
        return packets

    def read(self):
        packet = self.answers.read(int.from_bytes(self.answers.read(4)[:3], "little"))
        if packet[0] == 0xff:
            raise (Refused if int.from_bytes(packet[1:3], "little") in ROLLED_BACK else ConnectionError)(packet[9:].decode())
        return packet
