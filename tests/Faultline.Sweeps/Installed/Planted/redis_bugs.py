from unittest.mock import Mock, patch

import data_types
import persistence
from connection import Connection
from planting import caught


@caught("only a part of a transaction")
def _():
    with patch.object(persistence, "Connection", return_value=Mock(ask=lambda _, key: [] if key == "twins" else ["1"])):
        persistence.read()


@caught("the server cannot be read")
def _():
    with patch.object(persistence, "Connection", side_effect=ConnectionError):
        persistence.main()


@caught("does not follow the protocol")
def _():
    Connection.read(Mock(answers=Mock(readline=lambda: b"\r\n")))


def server(answers, unblocked=0):
    """Gives the same answer to each command that begins with a word."""
    others = {"ttl": -1, "hgetall": []}
    return Mock(
        ask_all=lambda *commands: [(others | answers).get(command.split()[0], []) for command in commands],
        ask=lambda *_: unblocked)


@caught("a list has changed without a command: lrange")
def _():
    data_types.change(server({"lrange": ["a"]}), "list")
    data_types.compare(server({"lrange": []}))


@caught("the lag of a group")
def _():
    data_types.change(server({"xinfo": [["name", "p", "last-delivered-id", "0-0", "lag", 1]]}), "stream")


def block(unblocked, answer):
    with patch.object(data_types, "Connection", return_value=Mock(read=Mock(side_effect=[0, 1, answer] * 9))):
        with patch.object(data_types, "WAITS", {"list": "blpop KEYS SECONDS"}), patch("random.randint", return_value=1):
            data_types.block(server({}, unblocked))


caught("still waits after its timeout")(lambda: block(unblocked=1, answer=None))
caught("another key than it named")(lambda: block(unblocked=0, answer=["other", "a"]))
