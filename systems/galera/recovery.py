"""Ends with 0 if this server must start the cluster again: python3 recovery.py PROCESS --wsrep-start-position=CLUSTER:COMMIT

After all servers have crashed, they do not always form the cluster again. They then wait for an operator, who starts the cluster
from the server with the latest commit. This script decides as the operator would, and ends with 1 if nothing is to be done.
"""
import os
import re
import socket
import sys
import threading
import time

PROCESS, POSITION = sys.argv[1:]
SERVERS = ["n1", "n2", "n3"]
PORT = 4569
PATIENCE = 10


def read(name):
    try:
        with open(f"data/{name}", errors="replace") as file:
            return file.read()
    except FileNotFoundError:
        return ""


def members():
    """The last list of members, which a server saves when it becomes a member."""
    return read("gvwstate.dat").partition("view_id")[2]


def answer(commit):
    listener = socket.create_server(("", PORT))
    while True:
        with listener.accept()[0] as other:
            other.sendall(commit.encode())


def latest():
    """The server with the latest commit; None unless all of them wait."""
    commits = []
    for server in SERVERS:
        try:
            with socket.create_connection((server, PORT), timeout=1) as other:
                commits.append((int(other.recv(100)), server))
        except (OSError, ValueError):
            return None
    return max(commits)[1]


# Galera removes the cluster from grastate.dat while the data is being replaced by a copy.
cluster, commit = re.split("[=:,]", POSITION)[1:3]
threading.Thread(target=answer, args=[commit if cluster in read("grastate.dat") else "-1"], daemon=True).start()

saved, seconds = members(), 0
while seconds < PATIENCE:
    time.sleep(1)
    if members() not in (saved, "") or not os.path.exists(f"/proc/{PROCESS}"):
        sys.exit(1)
    seconds = seconds + 1 if latest() == socket.gethostname() else 0
