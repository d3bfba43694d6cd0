"""Publishes to a stream in each way that has a guarantee, consumes it, and compares it with what was confirmed."""
import base64
import collections
import json
import os

from operations import CLIENT, Refused, accuse

PADDING = "." * int(os.environ["VALUE_SIZE"])
NO_STREAM, NO_MESSAGE, WRONG_LAST_SEQUENCE = 10059, 10037, 10071
MARK = 0  # The element of messages that are not part of the set.

# A server that is catching up can lack something. If that is the answer so often, it is gone.
MAX_MISSES = 10
MAX_EMPTY_PULLS = 30


def succeed(answer):
    if error := answer.get("error"):
        raise (Refused if error.get("err_code") == WRONG_LAST_SEQUENCE else ConnectionError)(error["description"])
    return answer


class Stream:
    """What one client knows of the stream. A step gets a connection and an element, and publishes it."""

    def __init__(self):
        self.confirmed, self.delivered, self.found = {}, {}, {}  # Places by elements, and `found` the other way.
        self.times, self.with_id, self.deleted, self.misses = {}, set(), set(), collections.Counter()
        self.has_consumer, self.empty_pulls = False, 0

    def add(self, connection, element, headers=None):
        place = succeed(connection.request("set", f"{element}{PADDING}", headers))["seq"]
        if element != MARK:
            self.confirmed[element] = place
        return place

    def repeat(self, connection, element):
        """The stream keeps only the first message with an id."""
        self.with_id.add(element)
        place = self.add(connection, element, {"Nats-Msg-Id": element})
        if succeed(connection.request("set", f"{element}{PADDING}", {"Nats-Msg-Id": element}))["seq"] > place:
            accuse("the stream has stored a message twice, although it has an id")
        return place

    def expect(self, connection, element):
        """Publishes only if no other message has come since a mark."""
        last = self.add(connection, MARK)
        if (place := self.add(connection, element, {"Nats-Expected-Last-Sequence": last})) != last + 1:
            accuse("the stream has taken a message that expected another last sequence")
        return place

    def delete(self, connection, element):
        place, mark = self.add(connection, element), self.add(connection, MARK)
        if "success" in connection.request("$JS.API.STREAM.MSG.DELETE.set", json.dumps({"seq": mark})):
            self.deleted.add(mark)
        return place

    def step_down(self, connection, element):
        place = self.add(connection, element)
        connection.request("$JS.API.STREAM.LEADER.STEPDOWN.set")
        return place

    def consume(self, connection, element):
        place = self.add(connection, element)
        if not self.has_consumer:
            config = {"durable_name": CLIENT, "ack_policy": "explicit", "ack_wait": 2_000_000_000}
            request = json.dumps({"stream_name": "set", "config": config})
            succeed(connection.request(f"$JS.API.CONSUMER.DURABLE.CREATE.set.{CLIENT}", request))
            self.has_consumer = True
        self.pull(connection)
        return place

    def pull(self, connection):
        """Returns the number of messages."""
        count = 0
        for count, (place, content) in enumerate(connection.pull("set", CLIENT), 1):
            if (element := int(content.removesuffix(PADDING))) != MARK:
                self.delivered[element] = place
        return count

    def read(self, connection):
        """Returns all elements, or None as long as there is no answer to each request."""
        info = connection.request("$JS.API.STREAM.INFO.set")
        self.misses["stream"] = self.misses["stream"] + 1 if info.get("error", {}).get("err_code") == NO_STREAM else 0
        if self.misses["stream"] == MAX_MISSES:
            accuse("the stream is gone")
        first = max(1, succeed(info)["state"]["first_seq"])

        # A server that knows no leader names its own end of the stream, which can be an old one.
        places = range(first, self.add(connection, MARK) + 1)
        if not self.fetch(connection, places):
            return None
        self.compare(places[-1])  # First, because a consumer misses messages in a stream that is wrong.
        if not self.is_consumed(connection):
            return None
        return [self.found[place] for place in places if self.found.get(place, MARK) != MARK]

    def fetch(self, connection, places):
        """Returns whether it is known what the stream has at these places."""
        wanted = [place for place in places if place not in self.found]
        answers = connection.requests("$JS.API.STREAM.MSG.GET.set", [json.dumps({"seq": place}) for place in wanted])
        for place, answer in zip(wanted, answers):
            if answer.get("error", {}).get("err_code") == NO_MESSAGE:
                self.misses[place] += 1
            else:
                message = succeed(answer)["message"]
                self.found[place] = int(base64.b64decode(message["data"]).decode().removesuffix(PADDING))
                self.times[place] = message["time"]
        return all(place in self.found or self.misses[place] >= MAX_MISSES for place in wanted)

    def is_consumed(self, connection):
        """A consumer gets each message at least once."""
        while self.has_consumer and (missing := set(self.found.values()) - {MARK} - set(self.delivered)):
            if not self.pull(connection):
                if (count := self.empty_pulls + 1) == MAX_EMPTY_PULLS:
                    print([place for place, element in self.found.items() if element in missing], "are missing")
                    accuse("a consumer never gets a message that the stream has")
                self.empty_pulls = count
                return False
        return True

    def compare(self, end):
        """A lost message is left to the check of the history, which shows it better."""
        places = collections.defaultdict(list)
        for place, element in self.found.items():
            places[element].append(place)
        for element, place in self.confirmed.items():
            if others := [one for one in places[element] if one != place and not self.is_copy(one, place)]:
                accuse(f"the stream has message {element} at {min(others)}, but has confirmed it at {place}")
        if any(place not in places[element] for element, place in self.delivered.items() if place <= end):
            accuse("a consumer got a message that the stream does not have at that place")
        if self.deleted & set(self.found):
            accuse("a deleted message has returned")

    def is_copy(self, other, place):
        """Without an id, a message can arrive twice: it also goes to a former leader, which may lead again by then."""
        element = self.found[other]
        is_twice = self.found.get(place) == element and self.times[other] != self.times[place]
        return is_twice and element not in self.with_id
