"""Talks to Redis servers."""
import socket

from operations import UNTIL, Answers, Refused, accuse, operate, turns


class Connection:
    """A connection to a Redis server or a Sentinel."""

    def __init__(self, server, port=6379):
        self.socket = socket.create_connection((server, port), timeout=1)
        self.answers = Answers(self.socket)

    def ask(self, *words):
        self.send(" ".join(map(str, words)))
        if isinstance(answer := self.read(), Refused):
            raise answer
        return answer

    def ask_all(self, *commands):
        """Sends commands at once, and returns their answers. An error is an answer, too."""
        self.send(*commands)
        return [self.read() for _ in commands]

    def send(self, *commands):
        self.socket.sendall("".join(f"{command}\r\n" for command in commands).encode())

    def read(self):
        line = self.answers.readline().decode().strip()
        kind, text = line[:1], line[1:]
        if kind not in [*"+-:$*"]:
            accuse("an answer does not follow the protocol")
        if kind == "-":
            return Refused(text)
        if kind == "*":
            return [self.read() for _ in range(int(text))]
        if kind == "$":
            return None if text == "-1" else self.answers.read(int(text) + 2)[:-2].decode("latin-1")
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
