"""Talks to NATS servers, as its own libraries do."""
import json
import random
import socket

from operations import Answers

AT_ONCE = 20


def parse(answer):
    if not answer:
        raise ConnectionError("no server has the stream")
    return json.loads(answer)


class Connection:
    """A connection to a NATS server."""

    def __init__(self, server):
        self.socket = socket.create_connection((server, 4222), timeout=2)
        self.lines = Answers(self.socket)
        self.number, self.inbox = 0, f"answers.{random.getrandbits(64):x}"  # Others must not get its answers.
        self.send(f'CONNECT {{"verbose": false, "headers": true, "no_responders": true}}\r\nSUB {self.inbox}.* 1\r\n')

    def send(self, text):
        self.socket.sendall(text.encode())

    def publish(self, subject, content, headers):
        """Returns the subject for its answer."""
        self.number += 1
        inbox = f"{self.inbox}.{self.number}"
        if headers:
            head = "".join(["NATS/1.0\r\n", *(f"{name}: {value}\r\n" for name, value in headers.items()), "\r\n"])
            self.send(f"HPUB {subject} {inbox} {len(head)} {len(head) + len(content)}\r\n{head}{content}\r\n")
        else:
            self.send(f"PUB {subject} {inbox} {len(content)}\r\n{content}\r\n")
        return inbox

    def messages(self):
        """Yields the subject of each message, the one for its answer, and its content."""
        while True:
            kind, *words = self.lines.readline().decode().split()
            if kind == "PING":
                self.send("PONG\r\n")
            elif kind in ("MSG", "HMSG"):
                content = self.lines.read(int(words.pop()) + 2)[:-2]
                head = int(words.pop()) if kind == "HMSG" else 0
                yield words[0], words[2] if len(words) > 2 else None, content[head:].decode(errors="replace")

    def request(self, subject, content="", headers=None):
        """Returns the JSON object with which a stream answers."""
        inbox = self.publish(subject, content, headers)
        return parse(next(content for to, _, content in self.messages() if to == inbox))

    def requests(self, subject, contents):
        """Yields the answers to many requests. One after another, they would take a minute on slow links."""
        for start in range(0, len(contents), AT_ONCE):
            answers = {self.publish(subject, content, None): None for content in contents[start:start + AT_ONCE]}
            while None in answers.values():
                if (message := next(self.messages()))[0] in answers:
                    answers[message[0]] = message[2]
            yield from map(parse, answers.values())

    def pull(self, stream, consumer):
        """Yields the place and the content of a consumer's next messages, and then acknowledges each or leaves it."""
        request = json.dumps({"batch": 50, "expires": 200_000_000})
        inbox, count = self.publish(f"$JS.API.CONSUMER.MSG.NEXT.{stream}.{consumer}", request, None), 0
        for subject, reply, content in self.messages():
            if subject == inbox:  # A status: there are no more.
                return
            if reply:
                yield int(reply.split(".")[5]), content
                if word := random.choice(["+ACK"] * 18 + ["-NAK", ""]):
                    self.send(f"PUB {reply} {len(word)}\r\n{word}\r\n")
                if (count := count + 1) == 50:
                    return
