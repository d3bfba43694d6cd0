#!/usr/bin/env python3
"""Does every workload, but never speaks to other nodes: right if it is the only one, and wrong if there are two.

Its argument can name a mistake that a single node makes: to leave out operations of a transaction, to lose committed offsets, or
never to show the last record of a log.
"""
import itertools
import sys

from node import Node

mistake = sys.argv[1] if len(sys.argv) > 1 else None
node = Node()
ids = itertools.count()
elements = []
total = 0
store = {}
logs = {}
committed = {}


@node.on("generate")
def generate(message, body):
    node.reply(message, "generate_ok", id=next(ids))


@node.on("topology")
def topology(message, body):
    node.reply(message, "topology_ok")


@node.on("broadcast")
def broadcast(message, body):
    elements.append(body["message"])
    node.reply(message, "broadcast_ok")


@node.on("add")
def add(message, body):
    global total
    if "element" in body:
        elements.append(body["element"])
    else:
        total += body["delta"]
    node.reply(message, "add_ok")


@node.on("read")
def read(message, body):
    if "key" not in body:
        node.reply(message, "read_ok", messages=elements, value=total if not elements else elements)
    elif body["key"] in store:
        node.reply(message, "read_ok", value=store[body["key"]])
    else:
        node.reply(message, "error", code=20)


@node.on("write")
def write(message, body):
    store[body["key"]] = body["value"]
    node.reply(message, "write_ok")


@node.on("cas")
def cas(message, body):
    if store.get(body["key"]) != body["from"]:
        node.reply(message, "error", code=22)
        return
    store[body["key"]] = body["to"]
    node.reply(message, "cas_ok")


@node.on("send")
def send(message, body):
    log = logs.setdefault(body["key"], [])
    log.append(body["msg"])
    node.reply(message, "send_ok", offset=len(log) - 1)


@node.on("poll")
def poll(message, body):
    found = {key: list(enumerate(logs.get(key, [])))[start:] for key, start in body["offsets"].items()}
    if mistake == "hides-last":
        found = {key: records[:-1] for key, records in found.items()}
    node.reply(message, "poll_ok", msgs=found)


@node.on("commit_offsets")
def commit(message, body):
    committed.update(body["offsets"])
    node.reply(message, "commit_offsets_ok")


@node.on("list_committed_offsets")
def list_committed(message, body):
    known = {} if mistake == "loses-offsets" else committed
    node.reply(message, "list_committed_offsets_ok", offsets={key: known[key] for key in body["keys"] if key in known})


@node.on("txn")
def transaction(message, body):
    done = []
    for kind, key, value in body["txn"]:
        if kind == "append":
            store[key] = store.get(key, []) + [value]
        elif kind == "w":
            store[key] = value
        done.append([kind, key, store.get(key) if kind == "r" else value])
    if mistake == "leaves-out":
        done = done[:1]
    node.reply(message, "txn_ok", txn=done)


node.run()
