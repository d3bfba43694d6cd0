"""Raft whose leader writes its commands in batches, and serves reads from its own copy while it has a lease."""
import json
import os
import random
import time

from node import Node, sync_directory

LEASE = 1.0

node = Node()
term, voted, log, boot = 0, None, [[0, None]], 0
role, leader, votes, commit, applied, deadline = "follower", None, set(), 0, 0, 0
following, matched, data, results, pending, serial = {}, {}, {}, {}, {}, 0
batch, granted, bound_until = [], {}, 0


def save(*record):
    wal.write(json.dumps(record) + "\n")
    wal.flush()
    os.fsync(wal.fileno())


@node.on("init")
def init(_):
    global wal, term, voted, boot, bound_until
    bound_until = time.monotonic() + LEASE  # It may have granted a lease before its restart.
    good = 0
    for line in open("wal", "rb") if os.path.exists("wal") else []:
        try:
            r = json.loads(line if line.endswith(b"\n") else b"")
        except ValueError:
            break
        good += len(line)
        if r[0] == "term":
            term, voted = r[1:]
        elif r[0] == "log":
            log[r[1]:] = r[2]
        else:
            boot = r[1]
    wal = open("wal", "a")
    wal.truncate(good)
    sync_directory()
    boot += 1
    save("boot", boot)
    wind()
    node.every(0.5, tick)


def wind():
    global deadline
    deadline = time.monotonic() + random.uniform(1.2, 2.6)


def tick():
    global term, voted, role, votes
    if role == "leader":
        for p in node.peers:
            replicate(p)
    elif time.monotonic() > deadline:
        term, voted, role, votes = term + 1, node.id, "candidate", {node.id}
        save("term", term, voted)
        wind()
        for p in node.peers:
            node.send(p, {"type": "vote", "term": term, "last": [log[-1][0], len(log)]})
    for _, op in list(pending.values()):
        forward(op)


def current(m):
    global term, voted, role
    if m.body["term"] > term:
        term, voted, role = m.body["term"], None, "follower"
        save("term", term, voted)
    return m.body["term"] == term


@node.on("vote")
def vote(m):
    global voted
    if time.monotonic() < bound_until or has_lease():
        return
    if current(m) and voted in (None, m.src) and m.body["last"] >= [log[-1][0], len(log)]:
        voted = m.src
        save("term", term, voted)
        wind()
        node.send(m.src, {"type": "voted", "term": term})


@node.on("voted")
def on_voted(m):
    global role, leader
    if current(m) and role == "candidate":
        votes.add(m.src)
        if len(votes) > len(node.nodes) // 2:
            role, leader = "leader", node.id
            granted.clear()
            for p in node.peers:
                following[p], matched[p] = len(log), 0
            append(None)


def append(op):
    if not batch:
        node.after(0.004, flush)
    batch.append([term, op])


def flush():
    entries = [entry for entry in batch if entry[0] == term]
    batch.clear()
    if role == "leader":
        save("log", len(log), entries)
        log.extend(entries)
        for p in node.peers:
            replicate(p)


def has_lease():
    recent = [p for p, asked in granted.items() if time.monotonic() < asked + 0.9 * LEASE]
    return role == "leader" and len(recent) >= len(node.nodes) // 2


def replicate(p):
    at = following[p]
    body = {"type": "append", "term": term, "at": at, "before": log[at - 1][0], "entries": log[at:], "commit": commit}
    node.send(p, {**body, "asked": time.monotonic()})


@node.on("append")
def on_append(m):
    global role, leader, bound_until
    if not current(m):
        return node.send(m.src, {"type": "appended", "term": term, "ok": False, "next": 1})
    role, leader, at, entries = "follower", m.src, m.body["at"], m.body["entries"]
    bound_until = time.monotonic() + LEASE
    wind()
    if at > len(log) or log[at - 1][0] != m.body["before"]:
        return node.send(m.src, {"type": "appended", "term": term, "ok": False, "next": commit + 1})
    if log[at:at + len(entries)] != entries:
        log[at:] = entries
        save("log", at, entries)
    body = {"type": "appended", "term": term, "ok": True, "next": at + len(entries), "asked": m.body["asked"]}
    node.send(m.src, body)
    advance(min(m.body["commit"], at + len(entries) - 1))


@node.on("appended")
def appended(m):
    if not current(m) or role != "leader":
        return
    if not m.body["ok"]:
        following[m.src] = max(matched[m.src] + 1, min(m.body["next"], len(log)))
        return replicate(m.src)
    granted[m.src] = max(granted.get(m.src, 0), m.body["asked"])
    matched[m.src] = max(matched[m.src], m.body["next"] - 1)
    following[m.src] = matched[m.src] + 1
    n = sorted([len(log) - 1, *matched.values()], reverse=True)[len(node.nodes) // 2]
    if n > commit and log[n][0] == term:
        advance(n)
        for p in node.peers:
            replicate(p)


def advance(n):
    global commit, applied
    commit = max(commit, n)
    while applied < commit:
        applied += 1
        op = log[applied][1]
        if op and op["id"] not in results:
            results[op["id"]] = apply(op)
            if op["id"] in pending:
                node.reply(pending.pop(op["id"])[0], results[op["id"]])


def apply(op):
    if op["type"] == "propose":
        return {"type": "propose_ok", "value": data.setdefault(op["instance"], op["value"])}
    if op["type"] == "read":
        return {"type": "read_ok", "value": data.get(op["key"])}
    if op["type"] == "cas" and data.get(op["key"]) != op["from"]:
        return {"type": "error", "code": 22}
    data[op["key"]] = op.get("value", op.get("to"))
    return {"type": op["type"] + "_ok"}


def forward(op):
    if leader:
        node.send(leader, {"type": "forward", "op": op})


@node.on("forward")
def on_forward(m):
    if role == "leader" and all(e[1] != m.body["op"] for e in log + batch):
        append(m.body["op"])


def submit(request):
    global serial
    if request.body["type"] == "read" and has_lease() and log[commit][0] == term:
        return node.reply(request, apply(request.body))
    serial += 1
    op = {**request.body, "id": f"{node.id} {boot} {serial}"}
    pending[op["id"]] = (request, op)
    forward(op)


for kind in ("propose", "read", "write", "cas"):
    node.on(kind)(submit)

node.run()
