"""Talks to Redis servers."""
import socket

from operations import UNTIL, Answers, Refused, operate, turns


class Connection:
    """A connection to a Redis server or a Sentinel."""

    def __init__(self, server, port=6379):
        self.socket = socket.create_connection((server, port), timeout=1)
        self.answers = Answers(self.socket)

    def ask(self, *words):
        self.socket.sendall((" ".join(map(str, words)) + "\r\n").encode())
        return self.read()

    def read(self):
        line = self.answers.readline().decode().strip()
        kind, text = line[0], line[1:]
        if kind == "-":
            raise Refused(text)
        if kind == "*":
            return [self.read() for _ in range(int(text))]
        if kind == "$" and text != "-1":
            return self.answers.read(int(text) + 2)[:-2].decode()
        return int(text) if kind == ":" else text


def add_elements(master, replicas):
    """Adds elements to a set while faults strike. master() connects, and each write waits for so many replicas."""
    connection = None
    for _, element in turns(["add"], 0.6, until=UNTIL):
        try:
            connection = connection or master()
            if operate("add", element, lambda: add(connection, element, replicas)) is None:
                connection = None
        except (OSError, Refused):
            pass


def add(connection, element, replicas):
    connection.ask("sadd", "set", element)
    try:
        if not replicas or connection.ask("wait", replicas, 500) >= replicas:
            return True
    except Refused:  # The master has become a replica, perhaps after it has passed the element on.
        pass
    raise TimeoutError("too few replicas have it")
