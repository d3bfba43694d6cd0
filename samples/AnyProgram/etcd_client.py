"""Writes and reads a key in etcd, and prints each operation as `faultline check` reads it: python3 etcd_client.py http://n1:2379"""
import base64
import json
import random
import sys
import time
from http.client import HTTPException
from urllib.request import urlopen

NO_ANSWER = OSError, HTTPException, ValueError  # An answer can also end in the middle.


def log(type, f, value):
    print(json.dumps({"process": 1, "type": type, "f": f, "key": "x", "value": value}), flush=True)


def ask(path, **request):
    return json.load(urlopen(f"{sys.argv[1]}/v3/kv/{path}", json.dumps(request).encode(), timeout=2))


key, number = base64.b64encode(b"x").decode(), 0
while True:
    number += 1
    value = f"{sys.argv[1][7:9]}-{number}"
    if random.random() < 0.5:
        log("invoke", "put", value)
        try:
            ask("put", key=key, value=base64.b64encode(value.encode()).decode())
            log("ok", "put", value)
        except NO_ANSWER:  # Nobody knows whether it was written.
            log("info", "put", value)
    else:
        log("invoke", "get", None)
        try:
            found = ask("range", key=key).get("kvs", [])
            log("ok", "get", base64.b64decode(found[0]["value"]).decode() if found else None)
        except NO_ANSWER:
            log("fail", "get", None)
    time.sleep(random.random() / 2)
