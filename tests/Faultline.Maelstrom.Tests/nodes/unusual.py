#!/usr/bin/env python3
"""A node that Maelstrom accepts, with the habit that its argument names. One node keeps all data."""
import json
import os
import sys
import time

habit, _, number = sys.argv[1].partition("=")
store, values = {}, []


def send(source, to, body):
    # A blocking write takes all of its bytes.
    os.write(1, (json.dumps({"src": source, "dest": to, "body": body}) + "\n").encode())


def answer_to(body):
    kind, key = body["type"], body.get("key")
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "broadcast":
        values.append((time.time(), body["message"]))
    if kind == "read" and key is None:
        known = [value for since, value in values if habit != "late" or time.time() > since + int(number)]
        return {"messages": known or (None if habit == "null" else [])}
    if kind == "read" and key not in store:
        return {"value": None} if habit == "null" else {"type": "error", "code": 20}
    if kind == "read":
        return {"value": store[key]}
    if kind == "cas" and store.get(key) != body["from"]:
        return {"type": "error", "code": 22}
    if kind in ("write", "cas"):
        store[key] = body.get("value", body.get("to"))
        if habit == "error" and kind == "write" and store[key] == 0:
            return {"type": "error", "code": int(number)}
    return {}


for line in sys.stdin:
    message = json.loads(line)
    body, me = message["body"], message["dest"]
    starts = body["type"] in ("init", "topology")
    if body["type"] == "init":
        nodes = body["node_ids"]
    if habit == "proxy" and not starts and me != "n1":
        send(message["src"], "n1", body)
        continue
    if habit == "forward" and body["type"] == "broadcast":
        send(me, nodes[(nodes.index(me) + 1) % len(nodes)], {"type": "broadcast", "message": body["message"]})
        if "msg_id" not in body:
            continue
    if habit == ("slow-start" if starts else "slow") or (habit == "slow-n1" and me == "n1" and not starts):
        time.sleep(int(number) / 1000)
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **answer_to(body)}
    if habit == "nested":
        answer["tree"] = json.loads("[" * int(number) + "]" * int(number))
    if habit == "long" and not starts:
        answer["padding"], habit = "x" * int(number), ""
    send(me, message["src"], answer)
