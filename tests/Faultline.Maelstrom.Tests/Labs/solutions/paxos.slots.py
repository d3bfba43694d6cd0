"""Paxos with a handler for each message. A node sends messages to itself, and has one counter for all its ballots."""
import json
import os
import random

from node import Node, sync_directory

node = Node()
promised = {}   # instance -> ballot
accepted = {}   # instance -> [ballot, value]
chosen = {}     # instance -> value
attempts = {}   # instance -> the proposer's current attempt
waiting = {}    # instance -> callbacks
last_round = 0
boot = 0
NONE = [0, ""]


def save(record):
    wal.write(json.dumps(record) + "\n")
    wal.flush()
    os.fsync(wal.fileno())


@node.on("init")
def init(_):
    global wal, last_round, boot
    good = 0
    if os.path.exists("wal"):
        for line in open("wal", "rb"):
            try:
                if not line.endswith(b"\n"):
                    break
                r = json.loads(line)
            except ValueError:
                break
            good += len(line)
            if r[0] == "promise":
                promised[r[1]] = r[2]
            elif r[0] == "accept":
                promised[r[1]] = r[2]
                accepted[r[1]] = [r[2], r[3]]
            elif r[0] == "round":
                last_round = r[1]
            elif r[0] == "boot":
                boot = r[1]
    wal = open("wal", "a")
    wal.truncate(good)
    sync_directory()
    boot += 1
    save(["boot", boot])


def majority():
    return len(node.nodes) // 2 + 1


def broadcast(body):
    for n in node.nodes:
        node.send(n, body)


# The acceptor

@node.on("prepare")
def prepare(m):
    i, b = m.body["i"], m.body["b"]
    if i in chosen:
        return node.send(m.src, {"type": "chosen", "i": i, "v": chosen[i]})
    if b < promised.get(i, NONE):
        return node.send(m.src, {"type": "nack", "i": i, "b": b, "promised": promised[i]})
    promised[i] = b
    save(["promise", i, b])
    node.send(m.src, {"type": "promise", "i": i, "b": b, "accepted": accepted.get(i)})


@node.on("accept")
def accept(m):
    i, b, v = m.body["i"], m.body["b"], m.body["v"]
    if b < promised.get(i, NONE):  # accept
        return node.send(m.src, {"type": "nack", "i": i, "b": b, "promised": promised[i]})
    promised[i] = b  # an acceptance is a promise
    accepted[i] = [b, v]
    save(["accept", i, b, v])
    node.send(m.src, {"type": "accepted", "i": i, "b": b})


# The proposer

def decide(i, value, then):
    if i in chosen:
        return then(chosen[i])
    waiting.setdefault(i, []).append(then)
    if i not in attempts:
        start(i, value)


def start(i, value):
    global last_round
    last_round += 1
    save(["round", last_round])
    a = attempts[i] = {"b": [last_round, node.id], "own": value, "promises": {}, "accepts": set(), "v": None}
    broadcast({"type": "prepare", "i": i, "b": a["b"]})
    node.after(random.uniform(0.05, 0.2), lambda: attempts.get(i) is a and start(i, value))


@node.on("promise")
def promise(m):
    i = m.body["i"]
    a = attempts.get(i)
    if not a or m.body["b"] != a["b"] or a["v"] is not None:
        return
    a["promises"][m.src] = m.body["accepted"]
    if len(a["promises"]) >= majority():
        seen = [p for p in a["promises"].values() if p]
        a["v"] = max(seen, key=lambda p: p[0])[1] if seen else a["own"]
        broadcast({"type": "accept", "i": i, "b": a["b"], "v": a["v"]})


@node.on("accepted")
def on_accepted(m):
    i = m.body["i"]
    a = attempts.get(i)
    if not a or m.body["b"] != a["b"]:
        return
    a["accepts"].add(m.src)
    if len(a["accepts"]) >= majority():
        for n in node.peers:
            node.send(n, {"type": "chosen", "i": i, "v": a["v"]})
        learn(i, a["v"])


@node.on("nack")
def nack(m):
    global last_round
    last_round = max(last_round, m.body["promised"][0])


@node.on("chosen")
def on_chosen(m):
    learn(m.body["i"], m.body["v"])


def learn(i, value):
    chosen.setdefault(i, value)
    attempts.pop(i, None)
    for then in waiting.pop(i, []):
        then(chosen[i])


@node.on("propose")
def propose(request):
    decide(f"p{request.body['instance']}", request.body["value"],
           lambda v: node.reply(request, {"type": "propose_ok", "value": v}))


# The store

data = {}
queue = []
slot = 1
serial = 0


def apply(op):
    if op["type"] == "read":
        return {"type": "read_ok", "value": data.get(op["key"])}
    if op["type"] == "write":
        data[op["key"]] = op["value"]
        return {"type": "write_ok"}
    if data.get(op["key"]) != op["from"]:
        return {"type": "error", "code": 22}
    data[op["key"]] = op["to"]
    return {"type": "cas_ok"}


def submit(request):
    global serial
    serial += 1
    op = {k: v for k, v in request.body.items() if k != "msg_id"}
    op["id"] = [node.id, boot, serial]
    queue.append((request, op))
    if len(queue) == 1:
        advance()


def advance():
    decide(f"s{slot}", queue[0][1], applied)


def applied(op):
    global slot
    slot += 1
    result = apply(op)
    if op["id"] == queue[0][1]["id"]:
        node.reply(queue.pop(0)[0], result)
    if queue:
        advance()


for kind in ("read", "write", "cas"):
    node.on(kind)(submit)

node.run()
