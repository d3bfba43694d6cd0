"""Talks to etcd servers through their JSON gateway."""
import base64
import contextlib
import json
import os
import random
import select
import socket

from operations import Answers, Refused, accuse

SERVERS = [f"n{number + 1}" for number in range(int(os.environ["NODES"]))]
TIMEOUT = int(os.environ["TIMEOUT"])
ROOT = {"name": "root", "password": "root"}

# After these errors a request had no effect. After any other it may still have one.
NOT_LOGGED_IN = ("user name is empty", "invalid auth token", "revision of auth store is old")
REFUSALS = (*NOT_LOGGED_IN, "has been compacted", "future revision", "already exists", "not found", "too many requests")


def encode(text):
    return base64.b64encode(text.encode()).decode()


def decode(text):
    return base64.b64decode(text).decode()


def revision_of(answer):
    return int(answer["header"]["revision"])


class Server:
    """One connection, which is opened when it is needed. It logs in once the cluster demands it."""

    def __init__(self, name, timeout=TIMEOUT):
        self.name, self.timeout, self.socket, self.answers, self.token = name, timeout, None, None, ""

    def ask(self, path, **request):
        try:
            return self.ask_once(path, request)
        except Refused as error:
            if not any(words in str(error) for words in NOT_LOGGED_IN):
                raise
        try:
            self.token = ""
            self.token = self.ask_once("auth/authenticate", ROOT)["token"]
        except OSError as error:
            if "invalid user ID or password" in str(error):
                accuse(f"{self.name} refuses the password with which the user was added")
            raise Refused(f"cannot log in: {error}") from error
        return self.ask_once(path, request)

    def ask_once(self, path, request):
        body = json.dumps(request).encode()
        self.connect()
        with self.closed_on_error():
            self.socket.sendall(self.head(path, f"Content-Length: {len(body)}") + body)
            length = self.read_head()
            answer = json.loads(self.answers.read(length) if length else b"".join(iter(self.read_chunk, b"")))
        if error := answer.get("message") or answer.get("error"):
            raise (Refused if any(words in str(error) for words in REFUSALS) else ConnectionError)(str(error))
        return answer

    @contextlib.contextmanager
    def closed_on_error(self):
        try:
            yield
        except (OSError, ValueError) as error:
            self.close()
            raise ConnectionError(str(error)) from error

    def has_ended(self):
        """Whether the server has closed the connection."""
        return self.socket and select.select([self.socket], [], [], 0)[0]

    def connect(self):
        if self.has_ended():
            self.close()
        if not self.socket:
            try:
                self.socket = socket.create_connection((self.name, 2379), timeout=self.timeout)
            except OSError as error:
                raise Refused(f"cannot connect: {error}") from error
            self.answers = Answers(self.socket)

    def close(self):
        if self.socket:
            self.answers.file.close()
            self.socket.close()
        self.socket = None

    def move(self):
        """Goes on with any server."""
        self.close()
        self.name = random.choice(SERVERS)

    def head(self, path, *headers):
        login = [f"Authorization: {self.token}"] if self.token else []
        return "\r\n".join([f"POST /v3/{path} HTTP/1.1", f"Host: {self.name}", *login, *headers, "\r\n"]).encode()

    def read_head(self):
        """Returns the length of the body; None if it comes in chunks."""
        length = None
        while line := self.answers.readline().strip().lower():
            if line.startswith(b"content-length:"):
                length = int(line.split()[1])
        return length

    def read_chunk(self):
        if length := int(self.answers.readline(), 16):
            return self.answers.read(length + 2)[:-2]
        self.read_head()  # The trailers.
        return b""


class Stream(Server):
    """A call with many requests and many answers."""

    def __init__(self, name, token, path, timeout):
        super().__init__(name, timeout)
        self.token = token
        self.connect()

        # Only with `close` does Go's server answer before the body of the request has ended.
        self.socket.sendall(self.head(path, "Transfer-Encoding: chunked", "Connection: close"))

    def send(self, *requests):
        body = "".join(json.dumps(request) + "\n" for request in requests).encode()
        self.socket.sendall(b"%x\r\n%b\r\n" % (len(body), body))

    def results(self):
        """Yields the answers, until the stream ends or fails."""
        rest = b""
        for chunk in iter(self.read_chunk, b"") if self.read_head() is None else []:
            *lines, rest = (rest + chunk).split(b"\n")
            for line in lines:
                if not (result := json.loads(line).get("result")):
                    return
                yield result
