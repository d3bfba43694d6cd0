"""Keeps every block with a proof of work, and searches their tree for the best chain."""
import hashlib

from node import Body, Message, Node

node = Node()
blocks: dict[str, Body] = {}


def add(block: Body) -> None:
    digest = hashlib.sha256("{parent} {bits} {coin} {nonce}".format(**block).encode()).hexdigest()
    is_genuine = digest == block["hash"]
    has_work = int(block["hash"], 16) >> (256 - block["bits"]) == 0
    if is_genuine and has_work:
        blocks[block["hash"]] = block


def best(tip: str, work: int, spent: set[str]) -> tuple[int, str]:
    children = [block for block in blocks.values() if block["parent"] == tip and block["coin"] not in spent]
    branches = [best(block["hash"], work + 2 ** block["bits"], spent | {block["coin"]}) for block in children]
    return max(branches, default=(work, tip))


@node.on("submit")
def submit(request: Message) -> None:
    add(request.body["block"])
    gossip()
    node.reply(request, {"type": "submit_ok"})


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "tip": best("genesis", 0, set())[1]})


@node.on("blocks")
def merge(message: Message) -> None:
    for block in message.body["blocks"]:
        add(block)


def gossip() -> None:
    for peer in node.peers:
        node.send(peer, {"type": "blocks", "blocks": list(blocks.values())})


node.every(2, gossip)
node.run()
