"""Uses etcd through one of its servers, and prints each operation: python3 client.py keys n1"""
import contextlib
import json
import sys
import threading
import time

from gateway import Server, decode, encode
from operations import Refused, operate, turns

CLIENT, SERVER = sys.argv[1:]
own = Server(SERVER, timeout=2)


def get(key, **options):
    found = own.ask("kv/range", key=encode(key), **options).get("kvs", [])
    return decode(found[0]["value"]) if found else None


def use_keys(**options):
    """Writes and reads a key."""
    for kind, number in turns(["put", "get"], 0.3):
        value = str(number)
        if kind == "put":
            operate("put", value, lambda: own.ask("kv/put", key=encode("x"), value=encode(value)), key="x")
        else:
            operate("get", None, lambda: get("x", **options), key="x")


def use_locks(is_guarded):
    """Adds elements to a set, which is the value of one key. A lock keeps others from changing it meanwhile."""
    moments, patient = turns(["read", "add"], 0.5), Server(SERVER, timeout=20)
    for _, element in moments:
        lease = []
        try:
            lease.append(own.ask("lease/grant", TTL=2)["ID"])
            threading.Thread(target=keep_alive, args=[lease], daemon=True).start()
            lock = patient.ask("lock/lock", name=encode("lock"), lease=lease[0])["key"]
            elements = operate("read", None, lambda: json.loads(get("set") or "[]"))
            if elements is not None:
                next(moments, None)
                operate("add", element, lambda: store(elements + [element], lock if is_guarded else None))
            own.ask("lock/unlock", key=lock)
        except (Refused, OSError):  # The lock ends with its lease.
            time.sleep(0.1)
        lease.clear()


def keep_alive(lease):
    with contextlib.closing(Server(SERVER, timeout=0.5)) as server:
        while lease:
            with contextlib.suppress(Refused, OSError, IndexError):
                server.ask("lease/keepalive", ID=lease[0])
            time.sleep(0.5)


def store(elements, lock):
    """Writes the set, if need be several times. With a lock, etcd writes only while the lock is held."""
    write = {"request_put": {"key": encode("set"), "value": encode(json.dumps(elements))}}
    held = {"key": lock, "target": "CREATE", "result": "GREATER", "create_revision": 0}
    is_first = True
    while True:
        try:
            if own.ask("kv/txn", compare=[held] if lock else [], success=[write]).get("succeeded"):
                return
            is_over = True
        except (Refused, OSError):
            is_over = lock and not is_first
        if is_over:
            raise Refused if is_first else TimeoutError("an earlier request may have been successful")
        is_first = False
        time.sleep(0.2)


def claims_to_lead(server):
    """Asks over a connection that stays open, so that a restart of the server shows as an error."""
    if server.has_ended():
        server.close()
        raise ConnectionError
    status = server.ask("maintenance/status")
    return status.get("leader") == status["header"]["member_id"]


def watch_leader():
    """Ends this client with an error if a leader steps down that had a majority, since the third server has returned."""
    connections = {server: Server(server, timeout=0.05) for server in ("n1", "n2", "n3")}
    leader, since, confirmed, missing = None, 0, 0, 0
    while True:
        time.sleep(0.3)
        claims, leads = {}, None
        for server, connection in connections.items():
            with contextlib.suppress(Refused, OSError):
                claims[server] = claims_to_lead(connection)
                if claims[server]:
                    connection.ask("kv/range", key=encode("x"))  # It answers only after it has heard from a majority.
                    leads = server
        now = time.monotonic()
        missing = now if len(claims) < 3 else missing

        # A leader that has lost its majority steps down as well, but only after a second.
        if claims.get(leader) is False and now - since > 3 and now - confirmed < 0.7 and now - missing < 2:
            sys.exit(f"{leader} had a majority for 3 s, but had to step down when the third server returned")
        if leads != leader:
            leader, since = leads, now
        confirmed = now


if CLIENT in ("key-space", "leases"):
    __import__(CLIENT.replace("-", "_")).main(SERVER)
elif CLIENT.endswith("locks"):
    use_locks(CLIENT == "guarded-locks")
elif CLIENT == "leader":
    threading.Thread(target=use_keys, daemon=True).start()
    watch_leader()
else:
    use_keys(**({"serializable": True} if CLIENT == "serializable-reads" else {}))
