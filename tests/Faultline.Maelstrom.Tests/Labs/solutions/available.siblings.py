"""Keeps all concurrent values, and shows the least. A delete removes only the values that its node has seen."""
from node import Message, Node

node = Node()
written: dict[str, tuple[str, str]] = {}
removed: set[str] = set()


def siblings(wanted: str) -> dict[str, str]:
    return {tag: value for tag, (key, value) in written.items() if key == wanted and tag not in removed}


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "value": min(siblings(request.body["key"]).values(), default=None)})


@node.on("write")
@node.on("delete")
def change(request: Message) -> None:
    removed.update(siblings(request.body["key"]))
    if "value" in request.body:
        written[f"{node.id} {len(written)}"] = (request.body["key"], request.body["value"])
    node.reply(request, {"type": request.body["type"] + "_ok"})


@node.on("state")
def merge(message: Message) -> None:
    written.update(message.body["written"])
    removed.update(message.body["removed"])


def gossip() -> None:
    for peer in node.peers:
        node.send(peer, {"type": "state", "written": written, "removed": sorted(removed)})


node.every(0.7, gossip)
node.run()
