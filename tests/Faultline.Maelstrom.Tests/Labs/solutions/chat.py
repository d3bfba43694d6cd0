"""Causal broadcast with vector clocks. Each message is sent until it is acknowledged."""
from collections import Counter

from node import Body, Message, Node

node = Node()
delivered: list[str] = []
clock: Counter[str] = Counter()
held: dict[tuple[str, int], Body] = {}
unacknowledged: dict[tuple[str, int], Body] = {}


def is_next(origin: str, after: dict[str, int]) -> bool:
    follows_sender = after[origin] == clock[origin]
    has_causes = all(count <= clock[other] for other, count in after.items())
    return follows_sender and has_causes


def deliver(origin: str, text: str) -> None:
    delivered.append(text)
    clock[origin] += 1


@node.on("post")
def post(request: Message) -> None:
    body = {"type": "relay", "text": request.body["text"], "after": {other: clock[other] for other in node.nodes}}
    for peer in node.peers:
        unacknowledged[peer, clock[node.id]] = body
        node.send(peer, body)
    deliver(node.id, body["text"])
    node.reply(request, {"type": "post_ok"})


@node.on("relay")
def relay(message: Message) -> None:
    number = message.body["after"][message.src]
    node.send(message.src, {"type": "ack", "number": number})
    if number >= clock[message.src]:
        held[message.src, number] = message.body
    while ready := [key for key, body in held.items() if is_next(key[0], body["after"])]:
        deliver(ready[0][0], held.pop(ready[0])["text"])


@node.on("ack")
def ack(message: Message) -> None:
    unacknowledged.pop((message.src, message.body["number"]), None)


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "messages": delivered})


def retransmit() -> None:
    for (peer, _), body in unacknowledged.items():
        node.send(peer, body)


node.every(0.5, retransmit)
node.run()
