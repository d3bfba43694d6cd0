"""Watches keys, and checks that events are ordered, unique, atomic and without gaps, and that progress is true."""
import contextlib
import itertools
import os
import random
import threading
import time

from gateway import SERVERS, Stream, revision_of
from keys import ALL, any_range, item_of, range_request
from operations import Refused, complain, in_background, now, record

WATCHES = max(1, int(os.environ["WATCHES"]))
ASKS_FOR_PROGRESS = "progress" in os.environ["OPERATIONS"].split(",")

# The history gets the events of so many watches of a stream. The others are only checked here.
RECORDED = 2

# Each answer takes time, and a stream with many watches gets many.
MAX_ANSWERS = 500


class Watch:
    """One watch. Its attribute `due` is the lowest revision that may come next."""

    def __init__(self, server, start, is_recorded):
        self.server, self.start, self.due, self.bookmark = server, start, start, 0
        self.keys = random.choice([ALL, any_range()])
        self.filter = random.choice([None] * 8 + ["NOPUT", "NODELETE"])
        self.is_recorded = is_recorded and not self.filter
        self.since, self.changes, self.is_broken, self.is_from_now = start, [], False, not start

    def request(self):
        options = {"prev_kv": self.is_recorded or random.random() < 0.5, "progress_notify": ASKS_FOR_PROGRESS}
        options["filters"] = [self.filter] if self.filter else []
        return {"create_request": {**range_request(self.keys), "start_revision": self.start, **options}}

    def created(self, revision):
        self.start = self.due = self.since = self.start or revision + 1

    def take(self, events):
        """Checks the events of one answer. Those of one revision come in the same answer."""
        last = None
        for event in events:
            revision = int(event["kv"]["mod_revision"])
            if self.is_from_now and revision < self.start == self.due:
                continue  # Newer servers begin a watch first, and then read the revision for their answer.
            if self.filter == "NO" + event.get("type", "PUT"):
                self.complain("a watch has got an event that its filter excludes", revision)
            elif revision != last:
                self.advance(revision)
            last = revision
            self.remember(event)
        if len(self.changes) > 5:
            self.record(until=self.due)

    def advance(self, revision):
        if revision < self.start:
            self.complain("a watch has got an event from before its start", revision)
        elif revision < self.due:
            self.complain("a watch has gone back", revision)
        elif revision <= self.bookmark:
            self.complain("a watch has got an event after a notice of progress that covered it", revision)
        elif self.keys == ALL and not self.filter and revision > max(self.due, 2):  # Each revision changes a key.
            missed = "one revision" if revision == self.due + 1 else "several revisions"
            self.complain(f"a watch has missed {missed}", revision)
        self.due = revision + 1

    def complain(self, finding, revision):
        """Only the first mistake of a watch counts, and the history gets no more of it."""
        if not self.is_broken:
            state = f"start {self.start}, due {self.due}, progress {self.bookmark}"
            complain(finding, f"revision {revision} from {self.server}; {state}")
        self.is_broken, self.is_recorded, self.changes = True, False, []

    def remember(self, event):
        # The model wants to know what a deletion has deleted. A compaction can have taken that.
        is_put = "type" not in event
        if not self.is_recorded or self.due <= self.since:
            return
        if not is_put and "prev_kv" not in event:
            self.record(until=self.due - 1)
            self.since = self.due
            return
        item = item_of(event["kv" if is_put else "prev_kv"])
        change = {"revision": self.due - 1, "key": item["key"], "created": item["created"], "lease": 0}
        self.changes.append(change | {"value": item["value"] if is_put else None})

    def record(self, until):
        """Prints the changes before a revision. A watch may lag, so they may be printed later than they came."""
        if changes := [change for change in self.changes if change["revision"] < until]:
            process = threading.current_thread().name
            record(type="invoke", process=process, f="events", op={"f": "kv-watch", **self.keys, "from": self.since})
            record(type="ok", process=process, f="events", result={"f": "kv-changes", "next": until, "items": changes})
        self.since, self.changes = until, []


def watch(token, starts):
    """Reads one stream of watches for some seconds. Some readers are slow, so that the server cannot send."""
    end = now() + random.choice([0.3, 3, 20, 20])
    delay = random.choice([0, 0, 0.5, 3])
    starts = random.sample(starts, random.choice([1, 2, len(starts)]))
    name = random.choice(SERVERS)
    waiting = [Watch(name, random.choice(starts), place < RECORDED) for place in range(WATCHES)]
    watches, ended = {}, 0
    with contextlib.suppress(Refused, OSError), contextlib.closing(Stream(name, token, "watch", timeout=10)) as stream:
        stream.send(*(one.request() for one in waiting))
        for result in itertools.islice(stream.results(), MAX_ANSWERS):
            number = int(result.get("watch_id", 0))
            if "canceled" in result:
                if "created" in result:
                    break
                if (ended := ended + 1) == WATCHES:
                    break
            elif "created" in result:
                watches[number] = waiting.pop(0)
                watches[number].created(revision_of(result))
                if ASKS_FOR_PROGRESS and not waiting:  # An answer covers only the watches from before its request.
                    in_background(ask_for_progress, stream)
            elif "events" in result:
                watches[number].take(result["events"])
            else:
                for one in [watches[number]] if number >= 0 else watches.values():
                    one.bookmark = max(one.bookmark, revision_of(result))
            if now() > end:
                break
            if delay and not waiting and random.random() < 0.1 / WATCHES:
                time.sleep(random.uniform(0, delay))
    for one in watches.values():
        one.record(until=one.due)


def ask_for_progress(stream):
    with contextlib.suppress(OSError, AttributeError):  # The stream has been closed.
        while True:
            time.sleep(random.uniform(0, random.choice([0.05, 1])))
            stream.send({"progress_request": {}})
