"""A chat that sends each message once, and trusts the network. What if a message arrives twice, or never?"""
from node import Message, Node

node = Node()
delivered: list[str] = []


@node.on("post")
def post(request: Message) -> None:
    delivered.append(request.body["text"])
    for peer in node.peers:
        node.send(peer, {"type": "relay", "text": request.body["text"]})
    node.reply(request, {"type": "post_ok"})


@node.on("relay")
def relay(message: Message) -> None:
    delivered.append(message.body["text"])


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "messages": delivered})


node.run()
