"""Each node streams the blocks of its own miners to the others, and walks up each chain when it is read."""
import hashlib

from node import Message, Node

node = Node()
blocks = {}
submitted = []
sent = {}


def store(block):
    fields = [str(block[field]) for field in ("parent", "bits", "coin", "nonce")]
    digest = hashlib.sha256(" ".join(fields).encode()).digest()
    if digest.hex() != block["hash"]:
        return
    zeros = 256 - int.from_bytes(digest, "big").bit_length()
    if zeros >= block["bits"]:
        blocks[block["hash"]] = block


def weigh(name):
    total = 0
    coins = set()
    while name != "genesis":
        block = blocks.get(name)
        if block is None or block["coin"] in coins:
            return -1
        coins.add(block["coin"])
        total += 1 << block["bits"]
        name = block["parent"]
    return total


def push():
    for peer in node.peers:
        start = sent.get(peer, 0)
        if start < len(submitted):
            node.send(peer, {"type": "stream", "start": start, "blocks": submitted[start:]})


@node.on("submit")
def on_submit(request: Message):
    store(request.body["block"])
    submitted.append(request.body["block"])
    push()
    node.reply(request, {"type": "submit_ok"})


@node.on("stream")
def on_stream(message: Message):
    for block in message.body["blocks"]:
        store(block)
    end = message.body["start"] + len(message.body["blocks"])
    node.send(message.src, {"type": "received", "end": end})


@node.on("received")
def on_received(message: Message):
    sent[message.src] = max(sent.get(message.src, 0), message.body["end"])


@node.on("read")
def on_read(request: Message):
    node.reply(request, {"type": "read_ok", "tip": max(["genesis", *blocks], key=weigh)})


node.every(2, push)
node.run()
