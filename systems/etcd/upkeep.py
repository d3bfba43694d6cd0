"""What operators do while a cluster serves, and the check that all members are equal at the end."""
import contextlib
import random

from gateway import ROOT, SERVERS, Server, encode, revision_of
from operations import CLIENT, Refused, accuse, common_state, record

WEIGHTS = {"defragment": 5, "role": 10, "auth": 1, "member": 1}

added, deleted = set(), set()  # The roles of this client, as far as etcd has confirmed it.


def do(kind, server, number):
    tasks = {"defragment": defragment, "role": change_role, "auth": enable_auth, "member": change_members}
    with contextlib.suppress(Refused, OSError):
        tasks[kind](server, number)


def defragment(server, _):
    server.ask("maintenance/defragment")


def change_role(server, number):
    """Adds a role or deletes one, after a look at whether the earlier changes have lasted."""
    roles = set(server.ask("auth/role/list").get("roles", []))
    if returned := roles & deleted:
        accuse(f"the deleted role {min(returned)} has returned on {server.name}")
    if lost := added - roles:
        accuse(f"the role {min(lost)} is lost on {server.name}")
    if len(added) > random.randrange(4):
        added.remove(role := random.choice(sorted(added)))
        server.ask("auth/role/delete", role=role)
        deleted.add(role)
    else:
        server.ask("auth/role/add", name=(role := f"r{number}"))
        added.add(role)
        server.ask("auth/role/grant", name=role, perm={"permType": "READ", "key": encode(role)})


def enable_auth(server, _):
    """From now on clients must log in."""
    if not server.token:
        steps = {"user/add": ROOT, "role/add": {"name": "root"}, "user/grant": {"user": "root", "role": "root"}}
        for path, request in steps.items():
            with contextlib.suppress(Refused):  # It exists.
                server.ask(f"auth/{path}", **request)
        server.ask("auth/enable")


def change_members(server, number):
    """Hands the lead over, or adds or removes a learner. It never starts, and so leaves the quorum as it is."""
    members = server.ask("cluster/member/list")["members"]
    member = random.choice(members)
    if "isLearner" in member:
        server.ask("cluster/member/remove", ID=member["ID"])
    elif random.random() < 0.5:
        server.ask("maintenance/transfer-leadership", targetID=member["ID"])
    else:
        server.ask("cluster/member/add", peerURLs=[f"http://127.0.0.1:{10000 + number % 50000}"], isLearner=True)


def state_of(server):
    """The leases come first: one that expires in between must not seem to have left its key behind."""
    leases = sorted(lease["ID"] for lease in server.ask("lease/leases").get("leases", []))
    keys = server.ask("kv/range", key=encode("\0"), range_end=encode("\0"))
    return {
        "revisions": revision_of(keys),
        "keys": keys.get("kvs"),
        "leases": leases,
        "roles": server.ask("auth/role/list").get("roles"),
        "members": sorted(member["ID"] for member in server.ask("cluster/member/list")["members"]),
    }


def compare_members():
    """Waits until every member answers, all are equal, and the last lease has expired.

    Meanwhile an operation is open, so the run fails if that takes longer than the cluster may need to recover.
    """
    if CLIENT != "c1":
        return
    record(type="invoke", f="comparison of all members", op={"f": "get", "key": "none"})
    servers = [Server(name, timeout=2) for name in SERVERS]
    while (state := common_state(state_of, servers))["leases"]:
        pass
    if leases := [kv["lease"] for kv in state["keys"] or [] if "lease" in kv]:
        accuse(f"a key has outlived its lease {leases[0]}")
    record(type="ok", f="comparison of all members", result={"f": "kv", "applied": True})
