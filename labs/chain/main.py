"""A chain that takes any block that follows its last one. What if two blocks have the same parent?"""
from node import Message, Node

node = Node()
chain = ["genesis"]


@node.on("block")
def extend(message: Message) -> None:
    block = message.body["block"]
    if block["parent"] == chain[-1]:
        chain.append(block["hash"])


@node.on("submit")
def submit(request: Message) -> None:
    extend(request)
    for peer in node.peers:
        node.send(peer, {"type": "block", "block": request.body["block"]})
    node.reply(request, {"type": "submit_ok"})


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "tip": chain[-1]})


node.run()
