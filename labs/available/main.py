"""A store that sends each change to the other nodes. What if two nodes change one key at the same time?"""
from node import Message, Node

node = Node()
values: dict[str, str | None] = {}


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "value": values.get(request.body["key"])})


@node.on("write")
@node.on("delete")
def change(request: Message) -> None:
    key = request.body["key"]
    values[key] = request.body.get("value")
    for peer in node.peers:
        node.send(peer, {"type": "replicate", "key": key, "value": values[key]})
    node.reply(request, {"type": request.body["type"] + "_ok"})


@node.on("replicate")
def replicate(message: Message) -> None:
    values[message.body["key"]] = message.body["value"]


node.run()
