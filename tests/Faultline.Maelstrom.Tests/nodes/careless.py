#!/usr/bin/env python3
"""Makes the mistake that its argument names, in its answer to the third message, or keeps silent."""
import json
import sys
import threading

mistake = sys.argv[1]
if mistake == "greedy":
    bytearray(2 << 30)
while mistake == "flood":
    sys.stderr.write("x" * 1_000_000 + "\n")
for number, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = message["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        answer["echo"] = body["echo"]
    to = message["src"]
    if mistake == "silence" and number > 0:
        continue
    if mistake == "never-a-newline":
        print(json.dumps({"src": message["dest"], "dest": to, "body": answer}), end="", flush=True)
        continue
    if mistake == "no-init":
        continue
    if number == 2:
        if mistake == "other-text":
            answer["echo"] = "something else"
        if mistake == "other-type":
            answer["type"] = "echo"
        if mistake == "other-request":
            answer["in_reply_to"] = 77
        if mistake == "stack-trace":
            threading.Thread(target=lambda: {}["key"]).start()
        if mistake == "text":
            print("I have got a message")
        if mistake == "nobody":
            to = "n99"
        if mistake == "no-reply":
            del answer["in_reply_to"]
        if mistake == "no-field":
            del answer["echo"]
        if mistake == "half-a-character":
            answer["echo"] = "\ud800"
        if mistake == "field-twice":
            print(json.dumps({"src": message["dest"], "dest": to, "body": answer}).replace('"type"', '"type": 1, "type"'), flush=True)
            continue
        if mistake == "other-sender":
            message["dest"] = "n7"
        if mistake == "no-receiver":
            to = None
        if mistake == "no-body":
            answer = []
        if mistake == "list":
            print([1])
        if mistake == "exit":
            raise ValueError("I give up")
        if mistake == "no-newline":
            print(json.dumps({"src": message["dest"], "dest": to, "body": answer}), end="", flush=True)
            sys.exit()
    print(json.dumps({"src": message["dest"], "dest": to, "body": answer}), flush=True)
