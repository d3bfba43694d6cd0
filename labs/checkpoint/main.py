"""A store that has its values only in memory. What does a client read after a crash?"""
from node import Message, Node

node = Node()
values: dict[str, str] = {}


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "value": values.get(request.body["key"])})


@node.on("write")
def write(request: Message) -> None:
    values[request.body["key"]] = request.body["value"]
    node.reply(request, {"type": "write_ok"})


node.run()
