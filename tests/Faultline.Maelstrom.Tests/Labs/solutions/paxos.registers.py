"""CASPaxos: no log, and no learners. A change that may have taken effect is not retried, but gets the error 13."""
import json
import os
import random
from typing import Any

from node import Body, Message, Node, sync_directory

node = Node()
state: Body = json.load(open("state")) if os.path.exists("state") else {"round": 0}
attempts: dict[int, "Attempt"] = {}


def save() -> None:
    with open("state.new", "w") as file:
        file.write(json.dumps(state))
        file.flush()
        os.fsync(file.fileno())
    os.replace("state.new", "state")
    sync_directory()


def apply(body: Body, value: str | None) -> tuple[str | None, Body]:
    if body["type"] == "cas":
        return (body["to"], {"type": "cas_ok"}) if value == body["from"] else (value, {"type": "error", "code": 22})
    if body["type"] == "write" or (body["type"] == "propose" and value is None):
        value = body["value"]
    return value, {"type": body["type"] + "_ok", "value": value}


class Attempt:
    def __init__(self, request: Message) -> None:
        state["round"] += 1
        save()
        self.request = request
        self.round = state["round"]
        attempts[self.round] = self
        node.after(random.uniform(0.1, 0.4), self.expire)
        self.ask("prepare")

    def ask(self, phase: str, **fields: Any) -> None:
        self.phase = phase
        self.votes: dict[str, Body] = {}
        key = str(self.request.body.get("key") or self.request.body["instance"])
        for other in node.nodes:
            node.send(other, {"type": phase, "key": key, "ballot": [self.round, node.id], **fields})

    def count(self, message: Message) -> None:
        self.votes[message.src] = message.body
        if len(self.votes) <= len(node.nodes) / 2:
            return
        if self.phase == "accept":
            del attempts[self.round]
            node.reply(self.request, self.response)
        else:
            latest = max(self.votes.values(), key=lambda promise: promise["accepted"])
            value, self.response = apply(self.request.body, latest["value"])
            self.ask("accept", value=value)

    def expire(self) -> None:
        if attempts.pop(self.round, None) is None:
            return
        if self.phase == "accept" and self.request.body["type"] in ("write", "cas"):
            node.reply(self.request, {"type": "error", "code": 13})
        else:
            Attempt(self.request)


@node.on("prepare")
@node.on("accept")
def vote(message: Message) -> None:
    ballot, phase = message.body["ballot"], message.body["type"]
    register = state.setdefault(message.body["key"], {"promised": [0, ""], "accepted": [0, ""], "value": None})
    if ballot >= register["promised"]:
        register["promised"] = ballot
        if phase == "accept":
            register.update(accepted=ballot, value=message.body["value"])
        save()
    node.send(message.src, {**register, "type": "vote", "phase": phase, "ballot": ballot})


@node.on("vote")
def count(message: Message) -> None:
    body = message.body
    state["round"] = max(state["round"], body["promised"][0])
    attempt = attempts.get(body["ballot"][0])
    if attempt and attempt.phase == body["phase"] and body["promised"] == body["ballot"]:
        attempt.count(message)


for operation in ("propose", "read", "write", "cas"):
    node.on(operation)(Attempt)
node.run()
