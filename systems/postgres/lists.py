"""Transactions that append to lists and read them, at one isolation level, while the database is maintained."""
import contextlib
import itertools
import os
import random
import time

from connection import primary
from operations import CLIENT, SCRIPT, UNTIL, Refused, accuse, in_background, mixed_turns, now, operate, sleep_until

LEVELS = {
    "read-committed": "read committed",
    "strong-session-snapshot-isolation": "repeatable read",
    "serializable": "serializable",
}
SCANS = {"any": [], "index": ["seqscan", "bitmapscan"], "bitmap": ["seqscan", "indexscan"]}  # What each switches off.
KEYS, THINK = max(1, int(os.environ["KEYS"])), int(os.environ["THINK"]) / 1000
SECONDS_TO_RECOVER = 30

# A row is found by its key, or by a copy of it with an index that comes and goes.
TABLES = ["create table lists (key int primary key, copy int, elements text, padding text)"]
MAINTENANCE = {
    "checkpoint": [["checkpoint"]],
    "vacuum": [["vacuum lists"], ["vacuum freeze lists"], ["vacuum full lists"], ["analyze lists"]],
    "index": [
        ["drop index concurrently if exists copies", "create index concurrently copies on lists (copy)"],
        ["reindex table lists"],
    ],
}
ALWAYS = {"plain": 30}
OPTIONAL = {"upsert": 30, "savepoint": 10, "rollback": 5, "lock": 10, "prepare": 10} | dict.fromkeys(MAINTENANCE, 2)

elements = itertools.count(int(CLIENT[1:]) * 1_000_000)
committed = set()


def any_steps():
    """New keys come all the time, so that rows are inserted as often as they are updated."""
    keys = [int(now() * 3 * KEYS) + random.randrange(KEYS) for _ in range(random.randint(1, 4))]
    return [random.choice([["r", key, None], ["append", key, next(elements)]]) for key in keys]


def parse(text):
    return [int(element) for element in text.split()]


class Session:
    """One connection. It ends after each error that leaves its state unknown."""

    def __init__(self, name, level):
        self.name, self.connection = name, primary(timeout=5)
        self.ask = self.connection.ask
        self.ask(f"set default_transaction_isolation = '{level}'")
        self.ask("set lock_timeout = '1s'; set deadlock_timeout = '100ms'")
        if names := ", ".join(f"'enable_{scan}'" for scan in SCANS[os.environ["SCAN"]]):
            # A query that needs such a scan counts as very costly, and the server would compile it with LLVM each time.
            self.ask(f"select set_config(name, 'off', false) from pg_settings where name in ({names}, 'jit')")
        if self.ask(f"select 1 from pg_prepared_xacts where gid = '{name}'"):  # It still holds its locks.
            self.ask(f"{random.choice(['commit', 'rollback'])} prepared '{name}'")

    def transact(self, kind, steps):
        try:
            self.ask("begin")
            results = [self.step(kind, *step) for step in steps]
            if kind == "rollback":
                raise Refused("the client has rolled back")
            self.ask(f"prepare transaction '{self.name}'" if kind == "prepare" else "commit")
        except Refused:
            self.ask("rollback")
            raise
        except OSError:
            self.connection = None
            raise
        if kind == "prepare":
            self.commit_prepared()
        committed.update((key, element) for f, key, element in steps if f == "append")
        return results

    def commit_prepared(self):
        think()
        try:
            self.ask(f"commit prepared '{self.name}'")
        except (Refused, OSError) as error:
            self.connection = None
            raise ConnectionError(f"it is prepared: {error}") from error

    def step(self, kind, f, key, element):
        if f == "r":
            lock = random.choice([" for share", " for update"]) if kind == "lock" else ""
            rows = self.ask(f"select elements from lists where {random.choice(['key', 'copy'])} = {key}{lock}")
            element = parse(rows[0][0]) if rows else []
        else:
            if kind == "savepoint":  # Nobody may ever see the first element.
                self.ask("savepoint attempt")
                self.append(kind, key, -element)
                self.ask("rollback to attempt")
            self.append(kind, key, element)
        think()
        return [f, key, element]

    def append(self, kind, key, element):
        insert = f"insert into lists values ({key}, {key}, '{element}', repeat('.', {os.environ['VALUE_SIZE']}))"
        change = f"set elements = lists.elements || ' {element}'"
        if kind == "upsert":
            self.ask(f"{insert} on conflict (key) do update {change}")
        elif not self.ask(f"update lists {change} where key = {key} returning 1"):
            self.ask(insert)


def think():
    """Most steps follow each other at once, so some transactions last much longer than others."""
    if random.random() < 0.4:
        time.sleep(random.uniform(0, THINK))


def maintain(kind):
    with contextlib.suppress(Refused, OSError):
        if kind == "index":  # The next one would hide a mistake in the last.
            verify()
        connection = primary(timeout=10)
        for statement in ["set lock_timeout = '2s'", *random.choice(MAINTENANCE[kind])]:
            connection.ask(statement)


def work(name, level):
    session = None
    for kind, _ in mixed_turns(ALWAYS, OPTIONAL):
        with contextlib.suppress(Refused, OSError):
            session = session if session and session.connection else Session(name, level)
            steps = any_steps()
            results = operate("txn", steps, lambda: session.transact(kind, steps), process=name, step=kind)
            if results and kind in MAINTENANCE:
                maintain(kind)


def verify():
    """Checks that each commit has lasted, and that each index finds what the table has."""
    ask, due = primary(timeout=5).ask, set(committed)
    ask("begin isolation level repeatable read; set enable_indexscan = off; set enable_bitmapscan = off")
    rows = sorted(ask("select key, elements from lists"))
    if lost := due - {(int(key), element) for key, text in rows for element in parse(text)}:
        accuse(f"{len(lost)} committed elements are lost, such as {min(lost)[1]} of list {min(lost)[0]}")
    ask("set enable_indexscan = on; set enable_seqscan = off")
    for column in ("key", "copy"):
        if sorted(ask(f"select key, elements from lists where {column} >= 0")) != rows:
            accuse(f"the index on the column {column} finds other rows than the table has")


def main(check):
    sessions = max(1, int(os.environ["SESSIONS"])) if SCRIPT == "random" else 1
    for thread in [in_background(work, f"{CLIENT}-{number}", LEVELS[check]) for number in range(sessions)]:
        thread.join()
    sleep_until(UNTIL + 1)
    while True:
        try:
            return verify()
        except (Refused, OSError) as error:
            if now() > UNTIL + SECONDS_TO_RECOVER:
                accuse(f"the table cannot be read {SECONDS_TO_RECOVER} s after the last fault: {error}")
            time.sleep(1)
