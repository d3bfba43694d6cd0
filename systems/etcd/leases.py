"""The client leases: a key lives as long as its lease is renewed, and ends with it."""
import contextlib
import random
import time

import upkeep
from gateway import Server, decode, encode, revision_of
from operations import END, Refused, complain, in_background, mixed_turns, now, record

ALWAYS = {"put": 10, "get": 10, "lease": 20}
OPTIONAL = {"lock": 10} | upkeep.WEIGHTS
MAX_SHORT_LEASES = 2

# A new leader gives each lease its whole time again, and that of an election.
EXTENSION = 5


def hold(name, number, seconds, is_for_lock):
    """Takes a lease with a key, renews it for a while, and then revokes it or lets it expire."""
    def complain_of(finding):
        complain(finding, f"lease {lease} of {ttl} s on {server.name}, safe until {safe_until:.3f} s")

    server, key, ttl = Server(name, timeout=0.5), encode(f"lease{number}"), random.choice([2, 2, 3, 5])
    lease = random.getrandbits(64) - 2**63  # A client may choose any int64.
    with contextlib.closing(server), contextlib.suppress(Refused, OSError):
        safe_until = now() + ttl
        server.ask("lease/grant", ID=lease, TTL=ttl)
        server.move()
        if not is_renewed(server, lease) and now() < safe_until:
            return complain_of("a lease is unknown just after it was granted")
        server.ask("kv/put", key=key, lease=lease)
        if is_for_lock:
            in_background(lock, server.name, lease)
        end = min(now() + seconds, END)
        while now() < min(end, safe_until):
            try:
                if int(server.ask("lease/timetolive", ID=lease).get("TTL", 0)) > ttl + EXTENSION:
                    return complain_of("a lease has far more time left than was granted")
                asked = now()
                if is_renewed(server, lease):
                    safe_until = asked + ttl
                elif now() < safe_until:
                    return complain_of("a lease cannot be renewed before its time is over")
                if not exists(server, key) and now() < safe_until:
                    return complain_of("the key of a lease is gone before its time is over")
            except (Refused, OSError):
                server.move()
            time.sleep(random.uniform(0, ttl / 4))
        if random.random() < 0.6:
            server.ask("lease/revoke", ID=lease)
            server.move()
            if is_renewed(server, lease):
                complain_of("a revoked lease was renewed")
            elif exists(server, key):
                complain_of("a revoked lease still has its key")


def lock(name, lease):
    """Waits for a lock. Its key exists as long as it is held, which is until the lease ends."""
    with contextlib.closing(Server(name, timeout=20)) as server, contextlib.suppress(Refused, OSError):
        answer = server.ask("lock/lock", name=encode("lock"), lease=lease)
        if not exists(server, answer["key"], revision=revision_of(answer)):
            complain("a lock was granted to a lease that had ended", f"lease {lease} on {name}")


def is_renewed(server, lease):
    return "TTL" in server.ask("lease/keepalive", ID=lease)["result"]


def exists(server, key, revision=0):
    return "kvs" in server.ask("kv/range", key=key, revision=revision)


def put_or_get(server, step, value):
    """Uses one key without a lease, and prints the operation. Returns whether it has succeeded."""
    is_put = step == "put"
    record(type="invoke", f=step, op={"f": "put", "key": "x", "value": value} if is_put else {"f": "get", "key": "x"})
    try:
        if is_put:
            answer = server.ask("kv/put", key=encode("x"), value=encode(value))
        else:
            answer = server.ask("kv/range", key=encode("x"))
    except (Refused, OSError) as error:
        record(type="info" if is_put and isinstance(error, OSError) else "fail", f=step, error=str(error))
        return False
    found = [decode(kv["value"]) for kv in answer.get("kvs", [])]
    record(type="ok", f=step, result={"f": "kv", "applied": True, "value": found[0] if found else None})
    return True


def main(name):
    server, lasting, holders = Server(name), None, []
    for kind, number in mixed_turns(ALWAYS, OPTIONAL, END):
        holders = [holder for holder in holders if holder.is_alive()]
        if not put_or_get(server, kind, str(number)):
            server.move()
        elif kind in upkeep.WEIGHTS:
            upkeep.do(kind, server, number)
        elif kind == "lease" and not (lasting and lasting.is_alive()):
            lasting = in_background(hold, server.name, number, random.choice([5, 30, 30]), False)
        elif kind in ("lease", "lock") and len(holders) < MAX_SHORT_LEASES:
            holders.append(in_background(hold, server.name, number, random.choice([0, 0.1, 1]), kind == "lock"))
    upkeep.compare_members()
