"""Gives the clients of an installed system the answers of a server with a bug: python3 planting.py etcd

It fails unless each bug is caught with the expected words, and each `accuse` and `complain` has caught one.
"""
import contextlib
import importlib
import io
import os
import pathlib
import random
import re
import sys
import time
import traceback

SYSTEMS = pathlib.Path(__file__).resolve().parents[4] / "systems"
SEEDS = 30  # Clients choose at random what they do.

bugs, reached, clock = [], set(), [0.0]


class Accused(Exception):
    pass


def accuse(finding, _=None):
    reached.update((caller.f_code.co_filename, line) for caller, line in traceback.walk_stack(sys._getframe(1)))
    raise Accused(finding)


def caught(words):
    """Marks a function that plants a bug."""
    return lambda plant: bugs.append((words, plant))


def findings_of(plant):
    for seed in range(SEEDS):
        random.seed(seed)
        clock[0] = 0
        try:
            with contextlib.redirect_stdout(io.StringIO()):
                plant()
        except Accused as finding:
            yield str(finding)


def main(system):
    os.environ.update(
        CLIENT="c1", UNTIL="20", NODES="3", TIMEOUT="1", KEYS="1", VALUE_SIZE="0", WATCHES="1", OPERATIONS="",
        PAUSE="1000", BURST="1", THINK="0", SESSIONS="1", SCAN="any", PERSISTENCE="always", WAIT_AOF="no")
    sys.path += [str(SYSTEMS / system), str(SYSTEMS)]
    time.monotonic, time.time = lambda: clock[0], lambda: 1767225600 + clock[0]
    time.sleep = lambda seconds: clock.__setitem__(0, clock[0] + seconds)
    vars(importlib.import_module("operations")).update(accuse=accuse, complain=accuse)
    importlib.import_module(f"{system}_bugs")
    missed = [f"not caught: {words}" for words, plant in bugs if not any(words in one for one in findings_of(plant))]
    missed += [
        f"no bug is planted for {file}:{number}"
        for file in (SYSTEMS / system).glob("*.py") for number, line in enumerate(file.read_text().splitlines(), 1)
        if re.search(r"(?<!def )\b(accuse|complain)\w*\(", line) and (str(file), number) not in reached]
    return "\n".join(missed) or 0


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.exit(importlib.import_module("planting").main(sys.argv[1]))
