"""The last writer wins, by Lamport timestamps. Nodes gossip their whole state."""
from node import Message, Node

Entry = tuple[int, str, str | None]
NOTHING: Entry = (0, "", None)

node = Node()
entries: dict[str, Entry] = {}


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "value": entries.get(request.body["key"], NOTHING)[2]})


@node.on("write")
@node.on("delete")
def change(request: Message) -> None:
    key = request.body["key"]
    version = entries.get(key, NOTHING)[0] + 1
    entries[key] = (version, node.id, request.body.get("value"))
    gossip()
    node.reply(request, {"type": request.body["type"] + "_ok"})


@node.on("state")
def merge(message: Message) -> None:
    for key, (version, writer, value) in message.body["entries"].items():
        if (version, writer) > entries.get(key, NOTHING)[:2]:
            entries[key] = (version, writer, value)


def gossip() -> None:
    for peer in node.peers:
        node.send(peer, {"type": "state", "entries": entries})


node.every(1, gossip)
node.run()
