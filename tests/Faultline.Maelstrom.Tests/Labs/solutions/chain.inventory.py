"""As in Bitcoin: a pool of orphans, the work of each chain, and inventories of hashes."""
import hashlib

from node import Message, Node

node = Node()
known = {}
orphans = {}
work = {"genesis": 0}
spent = {"genesis": frozenset()}
tip = "genesis"


def is_sound(block):
    text = f"{block['parent']} {block['bits']} {block['coin']} {block['nonce']}"
    digest = hashlib.sha256(text.encode()).hexdigest()
    return digest == block["hash"] and int(digest, 16) < 2 ** (256 - block["bits"])


def connect(block):
    global tip
    name, parent = block["hash"], block["parent"]
    if block["coin"] in spent[parent]:
        return
    spent[name] = spent[parent] | {block["coin"]}
    work[name] = work[parent] + 2 ** block["bits"]
    if work[name] > work[tip]:
        tip = name
    for child in orphans.pop(name, []):
        connect(child)


def receive(block):
    if block["hash"] in known or not is_sound(block):
        return
    known[block["hash"]] = block
    if block["parent"] in work:
        connect(block)
    else:
        orphans.setdefault(block["parent"], []).append(block)


@node.on("submit")
def on_submit(request: Message):
    receive(request.body["block"])
    node.reply(request, {"type": "submit_ok"})


@node.on("inventory")
def on_inventory(message: Message):
    for name, block in known.items():
        if name not in message.body["hashes"]:
            node.send(message.src, {"type": "block", "block": block})


@node.on("block")
def on_block(message: Message):
    receive(message.body["block"])


@node.on("read")
def on_read(request: Message):
    node.reply(request, {"type": "read_ok", "tip": tip})


def announce():
    for peer in node.peers:
        node.send(peer, {"type": "inventory", "hashes": list(known)})


node.every(3, announce)
node.run()
