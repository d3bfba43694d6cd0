"""The client key-space: ranges, transactions, old revisions, watches and compactions, all with their revisions."""
import contextlib
import random

import upkeep
import watches
from gateway import Server
from keys import ALL, KEYS, Keys, any_range
from operations import CLIENT, END, UNTIL, Refused, in_background, mixed_turns

ALWAYS = {"put": 20, "get": 10}
OPTIONAL = {"delete": 15, "txn": 15, "past": 5, "watch": 10, "compact": 5} | upkeep.WEIGHTS
MAX_STREAMS = 2


class Client:
    """Has a method for each kind of step. Each prints an operation first, so that `shrink` can script it."""

    def __init__(self, server):
        self.server, self.keys, self.streams, self.compacted = server, Keys(server), [], 1

    def put(self, number):
        return self.keys.change("put", {"kind": "Put", "key": random.choice(KEYS), "value": str(number)})

    def delete(self, _):
        return self.keys.change("delete", {"kind": "Delete", **any_range()})

    def get(self, _, step="get", revision=0):
        detail = random.choice(["Items", "Items", "Items", "Keys", "Count"])
        return self.keys.read(step, any_range(), revision, limit=random.choice([1, 2, 1000, 1000]), detail=detail)

    def past(self, number):
        return self.get(number, "past", self.old_revision())

    def txn(self, number):
        tests = [self.any_test() for _ in range(random.randrange(3))]
        return self.keys.transact(tests, any_actions(f"{number}a"), any_actions(f"{number}b"))

    def watch(self, _):
        result = self.keys.read("watch")
        self.streams = [stream for stream in self.streams if stream.is_alive()]
        if result and len(self.streams) < MAX_STREAMS:
            future = self.keys.revision + random.choice([3, 3000])
            starts = [0, self.old_revision(), self.compacted, random.randint(1, self.compacted), future]
            self.streams.append(in_background(watches.watch, self.server.token, starts))
        return result

    def compact(self, _):
        if result := self.keys.read("compact"):
            revision = random.choice([self.keys.revision, self.old_revision()])
            with contextlib.suppress(Refused, OSError):
                self.server.ask("kv/compaction", revision=revision, physical=random.random() < 0.3)
                self.compacted = revision
        return result

    def old_revision(self):
        return random.randint(max(self.compacted, self.keys.revision - random.choice([3, 30, 300])), self.keys.revision)

    def any_test(self):
        """Compares a key with what this client has seen of it."""
        key, field = random.choice(KEYS), random.choice(["Value", "Created", "Modified"])
        item = self.keys.items.get(key, {})
        if field == "Value":  # A missing key fails every comparison of its value.
            return {"key": key, "field": field, "relation": "Equal", "text": item.get("value", "none")}
        relation = random.choice(["Equal", "NotEqual", "Less", "Greater"])
        return {"key": key, "field": field, "relation": relation, "number": item.get(field.lower(), 0)}


def any_actions(value):
    """A branch of a transaction. It may change each key only once."""
    keys, read = random.sample(KEYS, random.randint(1, min(3, len(KEYS)))), {"kind": "Get", **ALL}
    return [
        random.choice([{"kind": "Put", "key": key, "value": value}, {"kind": "Delete", "key": key}, read])
        for key in keys
    ]


def main(name):
    client, is_served = Client(Server(name)), True

    # The others go on while the first compares the members, so that their watches see what comes after the faults.
    for kind, number in mixed_turns(ALWAYS, OPTIONAL, END if CLIENT == "c1" else UNTIL + 1):
        if not is_served:  # Each write without an answer makes the history harder to check.
            is_served = client.keys.read("get")
        elif kind not in upkeep.WEIGHTS:
            is_served = getattr(client, kind)(number)
        elif is_served := client.keys.read(kind):
            upkeep.do(kind, client.server, number)
        if random.random() < (0.02 if is_served else 0.3):
            client.server.move()
    upkeep.compare_members()
    client.keys.read("get")  # The last faults can have lost something on all members.
