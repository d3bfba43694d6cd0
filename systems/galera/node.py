"""Runs a MariaDB server with Galera, as systemd and an operator would: python3 node.py mariadbd 10.0.0.2 my.cnf OPTIONS

Like systemd, it starts the server again when that gives up. After crashes the servers do not always form the cluster again. If none of
them has been usable for a while, it does what Galera's manual tells an operator: stop all, and start the one with the latest commit.
"""
import contextlib
import os
import re
import shutil
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

from connection import Connection
from operations import Refused

PROGRAM, ADDRESS, CONFIG, *OPTIONS = sys.argv[1:]
ADDRESSES = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
PORT = 4569
PATIENCE = 10
DATA = Path("/tmp/data")

# Galera's copies with rsync do not work as root.
USER = ["setpriv", "--reuid=mysql", "--regid=mysql", "--clear-groups"] if os.getuid() == 0 else []
SERVER = [*USER, PROGRAM, "--defaults-file=/tmp/my.cnf", "--wsrep-on", f"--wsrep-node-address={ADDRESS}", *OPTIONS]

# What this node tells the others: "usable", "unusable", or the number of its last commit while its server is stopped for them.
state = "unusable"
connection = None
unusable_since = None


def tell_state():
    listener = socket.create_server(("", PORT))
    while True:
        with contextlib.suppress(OSError), listener.accept()[0] as other:
            other.sendall(state.encode())


def state_of(address):
    with contextlib.suppress(OSError), socket.create_connection((address, PORT), timeout=1) as other:
        return other.recv(100).decode()
    return ""


def usable():
    global connection
    try:
        connection = connection or Connection(ADDRESS)
        return connection.ask("select variable_value from information_schema.global_status where variable_name = 'wsrep_ready'") == ["ON"]
    except (OSError, Refused):
        connection = None
        return False


def stuck():
    """Looks at the server. True if all nodes have answered for a while, and none had a usable server."""
    global state, unusable_since
    before, state = state, "usable" if usable() else "unusable"
    if (before, state) == ("unusable", "usable"):
        os.sync()  # rsync does not sync a copy. A server that loses part of it in a power loss cannot start again.
    if state == "usable" or any(state_of(address) in ("usable", "") for address in ADDRESSES):
        unusable_since = None
        return False
    unusable_since = unusable_since or time.monotonic()
    return time.monotonic() - unusable_since >= PATIENCE


def position():
    """CLUSTER:COMMIT of the last transaction, which only InnoDB knows after a crash; None without data. galera_recovery does the same."""
    if not (DATA / "ibdata1").exists():
        return None
    log = subprocess.run([*SERVER, "--wsrep-recover"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False).stdout
    found = re.search(r"Recovered position: *(\S+)", log.decode(errors="replace"))
    return found and found[1]


def options_from(start):
    return [f"--wsrep-start-position={start}"] if start else []


def ordinary_start():
    """The options with which the first server starts a new cluster, and any other joins one."""
    if ADDRESS == ADDRESSES[0] and not (DATA / "gvwstate.dat").exists() and not (DATA / "test").exists():
        shutil.rmtree(DATA)
        subprocess.run([*USER, "mkdir", "-p", DATA / "mysql"], check=True)
        return ["--wsrep-new-cluster"]
    if not (DATA / "ibdata1").exists():
        time.sleep(ADDRESSES.index(ADDRESS))  # New servers that call each other at the same moment can need ten seconds to join.
    return options_from(position())


def latest(states):
    """The address of the server with the latest commit; None unless all are stopped."""
    if not all(re.fullmatch(r"-?\d+", each) for each in states):
        return None
    return ADDRESSES[states.index(max(states, key=int))]


def fresh_start():
    """Keeps the server stopped until all are, and it has the latest commit, or until another has started the cluster."""
    global state, unusable_since
    start, saved = position(), DATA / "grastate.dat"
    cluster, commit = re.split("[:,]", start)[:2] if start else ("none", "-1")

    # Galera removes the cluster from grastate.dat while the data is being replaced by a copy.
    state = commit if saved.exists() and cluster in saved.read_text(errors="replace") else "-1"
    (DATA / "gvwstate.dat").unlink(missing_ok=True)
    options = options_from(start)
    while "usable" not in (states := [state_of(address) for address in ADDRESSES]):
        if latest(states) == ADDRESS:
            print(f"No server is usable. This one starts the cluster again: the last commits are {', '.join(states)}.", flush=True)
            if saved.exists():
                saved.write_text(saved.read_text(errors="replace").replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
            options.append("--wsrep-new-cluster")
            break
        time.sleep(1)
    state, unusable_since = "unusable", None
    return options


def serve(options):
    """Runs the server. False if it ends by itself, and true if it was stopped for a fresh start of the cluster."""
    server = subprocess.Popen([*SERVER, *options])
    while True:
        time.sleep(1)
        if stuck():
            server.kill()
            server.wait()
            return True
        if server.poll() is not None:
            return False


shutil.copyfile(CONFIG, "/tmp/my.cnf")
os.chdir("/tmp")
subprocess.run([*USER, "mkdir", "-p", DATA], check=True)
threading.Thread(target=tell_state, daemon=True).start()
stopped = False
while True:
    stopped = serve(fresh_start() if stopped else ordinary_start())
