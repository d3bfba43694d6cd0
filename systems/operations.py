"""Says when clients begin their operations, and prints them as `faultline check` reads them."""
import itertools
import json
import math
import os
import random
import socket
import sys
import time

CLIENT = os.environ.get("CLIENT") or socket.gethostname()
SCRIPT = os.environ.get("SCRIPT", "random")
UNTIL = float(os.environ.get("UNTIL", "inf"))  # From this second on, no fault strikes.
START = time.monotonic() - (time.time() - 1767225600)  # Each run begins on 1 January 2026.


class Refused(Exception):
    """An operation that certainly had no effect."""


class Answers:
    """What a server sends. If the connection ends in the middle, that is an error, and never a shorter answer."""

    def __init__(self, connection):
        self.file = connection.makefile("rb")

    def read(self, length):
        if len(content := self.file.read(length)) < length:
            raise ConnectionError("the connection is closed")
        return content

    def readline(self):
        if not (line := self.file.readline()).endswith(b"\n"):
            raise ConnectionError("the connection is closed")
        return line


def now():
    """The seconds since the start of the run."""
    return time.monotonic() - START


def sleep_until(moment):
    time.sleep(max(0, moment - now()))


def turns(kinds, pause, until=math.inf, others=()):
    """Waits for each operation of this client, and yields its kind and a number that no other has.

    Kinds and pauses are random, until a moment. A script such as "5s c1 put, 7.5s c2 get" names the operations instead.
    It may also name `others`, which another thread of the client does.
    """
    numbers = itertools.count(int(CLIENT[1:]) * 1_000_000)
    if SCRIPT == "random":
        while now() < until:
            yield random.choice(kinds), next(numbers)
            time.sleep(random.uniform(0, pause))
        return
    steps = [step for step in map(str.split, SCRIPT.split(",") if SCRIPT != "none" else []) if step[1] == CLIENT]
    known = [*kinds, *others]
    for step in steps:
        if step[2] not in known:
            print(f'the script has "{" ".join(step)}": with these options, write {" or ".join(dict.fromkeys(known))}', file=sys.stderr)
            sys.exit(os.EX_USAGE)
    for moment, _, kind in steps:
        if kind in kinds:
            sleep_until(float(moment.removesuffix("s")))
            yield kind, next(numbers)
    if until < math.inf:
        sleep_until(until)


def operate(f, value, act, **more):
    """Prints an operation before and after it. Returns its result, or None if there is none."""
    print(json.dumps({"type": "invoke", "f": f, "value": value, **more}), flush=True)
    try:
        result, type = act(), "ok"
    except (Refused, OSError) as error:  # Unless it was refused, a write may still take effect.
        result, type = None, "fail" if value is None or isinstance(error, Refused) else "info"
        more["error"] = str(error) or error.__class__.__name__
    shown = result if value is None or isinstance(result, list) else value
    print(json.dumps({"type": type, "f": f, "value": shown, **more}), flush=True)
    return result
