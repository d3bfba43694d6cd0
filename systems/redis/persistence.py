"""Adds elements to a set on a single server. An addition succeeds only when Redis's documents call it durable."""
import collections
import contextlib
import os
import random
import sys
import time

import data_types
from connection import Connection
from operations import UNTIL, Refused, accuse, mixed_turns, now, operate, record, sleep_until

PERSISTENCE, WAITS = os.environ["PERSISTENCE"], os.environ["WAIT_AOF"] == "yes"
ALWAYS = {"add": 20}
OPTIONAL = {"multi": 10, "eval": 10, "rewrite": 2, "snapshot": 2} | data_types.WEIGHTS

# With everysec a write can wait two seconds for the log, and one more for its sync.
SECONDS_AT_RISK = 3.5
SECONDS_TO_RECOVER = 20

Write = collections.namedtuple("Write", "element time")


class Session:
    """One connection, and its writes that are not known to be durable yet."""

    def __init__(self):
        self.connection, self.pending = Connection("n1"), []
        data_types.compare(self.connection)

    def write(self, step, element):
        record(type="invoke", process=element, f="add", step=step, value=element)
        self.pending.append(Write(element, now()))
        try:
            if step == "multi":  # These two change a second set, too: both or none.
                self.transact(*(f"sadd {key} {element}" for key in ("set", "pairs", "twins")))
            elif step == "eval":
                script = "\"for _, key in ipairs(KEYS) do redis.call('sadd', key, ARGV[1]) end return 1\""
                self.connection.ask("eval", script, 3, "set", "pairs", "twins", element)
            else:
                self.connection.ask("sadd", "set", element)
        except Refused as error:
            self.pending.pop()
            record(type="fail", process=element, f="add", value=element, error=str(error))
            raise
        self.pending[-1] = Write(element, now())

    def transact(self, *commands):
        if isinstance(answer := self.connection.ask_all("multi", *commands, "exec")[-1], Refused):
            raise answer

    def confirm(self):
        """Ends the writes that have become durable."""
        if PERSISTENCE == "snapshots":
            durable = len(self.pending) if random.random() < 0.3 and self.succeeds("save") else 0
        elif WAITS:
            durable = len(self.pending) if self.connection.ask("waitaof", 1, 0, random.choice([1, 300, 900]))[0] else 0
        elif PERSISTENCE == "everysec":
            durable = sum(write.time < self.pending[-1].time - SECONDS_AT_RISK for write in self.pending)
        else:
            durable = len(self.pending)
        self.end(durable, "ok")

    def succeeds(self, command):
        with contextlib.suppress(Refused):  # A rewrite or a snapshot may be under way.
            return self.connection.ask(command)

    def end(self, count, type):
        for element, _ in self.pending[:count]:
            record(type=type, process=element, f="add", value=element)
        del self.pending[:count]


def read():
    connection = Session().connection
    elements, pairs, twins = (sorted(map(int, connection.ask("smembers", key))) for key in ("set", "pairs", "twins"))
    if pairs != twins or not set(pairs) <= set(elements):
        accuse("only a part of a transaction or a script has lasted")
    return elements


def main():
    if PERSISTENCE == "no" and not WAITS:
        print("with persistence=no Redis promises nothing: add --set wait-aof=yes", file=sys.stderr)
        return os.EX_USAGE
    session = None
    for step, element in mixed_turns(ALWAYS, OPTIONAL):
        try:
            session = session or Session()
            session.write(step, element)
            if step == "block":
                data_types.block(session.connection)
            elif step in data_types.COMMANDS:
                data_types.change(session.connection, step)
            elif step == "snapshot" or (step == "rewrite" and PERSISTENCE != "snapshots"):
                session.succeeds("bgsave" if step == "snapshot" else "bgrewriteaof")
            session.confirm()
        except Refused as error:
            if "unknown command" in str(error):
                print("this version lacks WAITAOF: leave out wait-aof", file=sys.stderr)
                return os.EX_USAGE
        except OSError:
            if session:
                session.end(len(session.pending), "info")
            session = None
    if session:
        session.end(len(session.pending), "info")
    sleep_until(UNTIL + 4)  # The others have ended by then.
    while operate("read", None, read) is None:
        if now() > UNTIL + SECONDS_TO_RECOVER:
            accuse(f"the server cannot be read {SECONDS_TO_RECOVER} s after the last fault")
        time.sleep(1)
