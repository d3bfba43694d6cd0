"""Paxos for each instance, and a store that uses the instances as the slots of its log."""
import json
import os
import random
from collections.abc import Callable
from typing import Any

from node import Body, Message, Node, sync_directory

NO_BALLOT = [0, ""]

node = Node()
journal = open("journal", "a+b", buffering=0)
acceptors: dict[int, Body] = {}
proposers: dict[int, "Proposer"] = {}
chosen: dict[int, Any] = {}


@node.on("init")
def recover(_: Message) -> None:
    intact = 0
    for record in open("journal", "rb"):
        if b"\0" in record or not record.endswith(b"\n"):
            break
        instance, state = json.loads(record)
        acceptors[instance] = state
        intact += len(record)
    journal.truncate(intact)
    sync_directory()


def acceptor(instance: int) -> Body:
    return acceptors.setdefault(instance, {"promised": NO_BALLOT, "accepted": NO_BALLOT, "value": None})


def save(instance: int, **changes: Any) -> None:
    acceptor(instance).update(changes)
    journal.write(json.dumps([instance, acceptors[instance]]).encode() + b"\n")
    os.fsync(journal.fileno())


def vote(request: Body) -> Body:
    instance, ballot, phase = request["instance"], request["ballot"], request["type"]
    if instance in chosen:
        return {"type": "chosen", "instance": instance, "value": chosen[instance]}
    agrees = ballot >= acceptor(instance)["promised"]
    if agrees and phase == "prepare":
        save(instance, promised=ballot)
    if agrees and phase == "accept":
        save(instance, promised=ballot, accepted=ballot, value=request["value"])
    return {**request, **acceptor(instance), "type": "vote", "phase": phase, "agrees": agrees}


class Proposer:
    def __init__(self, instance: int, value: Any) -> None:
        self.instance = instance
        self.value = value
        self.waiting: list[Callable[[Any], None]] = []
        self.round = 0
        self.tries = 0

    def begin(self) -> None:
        if self.instance in chosen:
            return
        self.round = max(self.round, acceptor(self.instance)["promised"][0]) + 1
        self.ballot = [self.round, node.id]
        self.tries += 1
        node.after(random.uniform(0.05, 0.15) * min(self.tries, 5), self.begin)
        self.ask("prepare")

    def ask(self, phase: str) -> None:
        """The node's own vote is durable first, so that it never uses a ballot again after a restart."""
        self.phase = phase
        self.votes: dict[str, Body] = {}
        request = {"type": phase, "instance": self.instance, "ballot": self.ballot, "value": self.value}
        self.count(node.id, vote(request))
        for peer in node.peers:
            node.send(peer, request)

    def count(self, voter: str, body: Body) -> None:
        self.round = max(self.round, body["promised"][0])
        if not body["agrees"] or body["ballot"] != self.ballot or body["phase"] != self.phase:
            return
        self.votes[voter] = body
        if len(self.votes) <= len(node.nodes) / 2:
            return
        if self.phase == "accept":
            for peer in node.peers:
                node.send(peer, {"type": "chosen", "instance": self.instance, "value": self.value})
            learn(self.instance, self.value)
            return
        if reports := [promise for promise in self.votes.values() if promise["accepted"] != NO_BALLOT]:
            self.value = max(reports, key=lambda promise: promise["accepted"])["value"]
        self.ask("accept")


def choose(instance: int, value: Any, then: Callable[[Any], None]) -> None:
    if instance in chosen:
        then(chosen[instance])
        return
    if instance not in proposers:
        proposers[instance] = Proposer(instance, value)
        proposers[instance].begin()
    proposers[instance].waiting.append(then)


def learn(instance: int, value: Any) -> None:
    chosen[instance] = value
    if instance in proposers:
        for then in proposers.pop(instance).waiting:
            then(value)


@node.on("prepare")
@node.on("accept")
def on_request(message: Message) -> None:
    node.send(message.src, vote(message.body))


@node.on("vote")
def on_vote(message: Message) -> None:
    if proposer := proposers.get(message.body["instance"]):
        proposer.count(message.src, message.body)


@node.on("chosen")
def on_chosen(message: Message) -> None:
    learn(message.body["instance"], message.body["value"])


@node.on("propose")
def on_propose(request: Message) -> None:
    choose(request.body["instance"], request.body["value"],
           lambda value: node.reply(request, {"type": "propose_ok", "value": value}))


class Store:
    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        self.slot = 1
        self.requests: list[Message] = []

    def add(self, request: Message) -> None:
        request.body["id"] = [request.src, request.body["msg_id"]]
        self.requests.append(request)
        if len(self.requests) == 1:
            self.propose()

    def propose(self) -> None:
        if self.requests:
            choose(self.slot, self.requests[0].body, self.on_slot)

    def on_slot(self, command: Body) -> None:
        self.slot += 1
        response = self.apply(command)
        if command["id"] == self.requests[0].body["id"]:
            node.reply(self.requests.pop(0), response)
        self.propose()

    def apply(self, command: Body) -> Body:
        kind, key = command["type"], command["key"]
        if kind == "read":
            return {"type": "read_ok", "value": self.values.get(key)}
        if kind == "cas" and self.values.get(key) != command["from"]:
            return {"type": "error", "code": 22}
        self.values[key] = command["to" if kind == "cas" else "value"]
        return {"type": kind + "_ok"}


store = Store()
for operation in ("read", "write", "cas"):
    node.on(operation)(store.add)
node.run()
