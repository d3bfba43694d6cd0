"""Each node takes the first value that it hears of. What if two nodes propose at the same time?"""
from node import Message, Node

node = Node()
chosen: dict[int, str] = {}


@node.on("propose")
def propose(request: Message) -> None:
    instance = request.body["instance"]
    value = chosen.setdefault(instance, request.body["value"])
    for peer in node.peers:
        node.send(peer, {"type": "learn", "instance": instance, "value": value})
    node.reply(request, {"type": "propose_ok", "value": value})


@node.on("learn")
def learn(message: Message) -> None:
    chosen.setdefault(message.body["instance"], message.body["value"])


node.run()
