import itertools
from unittest.mock import Mock, patch

import leases
import upkeep
from gateway import Server, encode
from keys import ALL, Keys
from operations import Refused
from planting import caught
from watches import Watch


def server(answers):
    """Gives the same answer to each request of a path."""
    return Mock(ask=lambda path, **_: answers.get(path, {}))


@caught("refuses the password")
def _():
    errors = [Refused("user name is empty"), ConnectionError("invalid user ID or password")]
    with patch.object(Server, "ask_once", side_effect=errors):
        Server("n1").ask("kv/range")


@caught("revision has gone back from 5 to 4")
def _():
    keys = Keys(Mock(ask=Mock(side_effect=[{"header": {"revision": 5}}, {"header": {"revision": 4}}])))
    keys.read("get")
    keys.read("get")


def watch(*revisions, **fields):
    """A watch of all keys from revision 5 on gets an event for each revision."""
    one = Watch("n1", 5, is_recorded=False)
    vars(one).update({"keys": ALL, "filter": None} | fields)
    for revision in revisions:
        one.take([{"kv": {"key": encode("k00"), "mod_revision": revision}}])


caught("its filter excludes")(lambda: watch(5, filter="NOPUT"))
caught("from before its start")(lambda: watch(4))
caught("has gone back")(lambda: watch(5, 6, 6))
caught("after a notice of progress")(lambda: watch(5, bookmark=5))
caught("missed one revision")(lambda: watch(6))
caught("missed several revisions")(lambda: watch(5, 8))


def hold(renewals, has_key, seconds, left=1):
    """The server renews a lease so many times."""
    def ask(path, **_):
        if path == "lease/keepalive":
            return {"result": {"TTL": 2} if next(counter) < renewals else {}}
        return {"TTL": left} | ({"kvs": []} if has_key else {})

    counter = itertools.count()
    with patch.object(leases, "Server", return_value=Mock(ask=ask)):
        leases.hold("n1", 1, seconds, is_for_lock=False)


caught("unknown just after it was granted")(lambda: hold(renewals=0, has_key=True, seconds=1))
caught("cannot be renewed")(lambda: hold(renewals=1, has_key=True, seconds=1))
caught("the key of a lease is gone")(lambda: hold(renewals=99, has_key=False, seconds=1))
caught("far more time left")(lambda: hold(renewals=99, has_key=True, seconds=1, left=99))
caught("a revoked lease was renewed")(lambda: hold(renewals=99, has_key=True, seconds=0))
caught("a revoked lease still has its key")(lambda: hold(renewals=1, has_key=True, seconds=0))


@caught("a lock was granted")
def _():
    with patch.object(leases, "Server", return_value=server({"lock/lock": {"key": "", "header": {"revision": 5}}})):
        leases.lock("n1", 1)


def change_roles(listed):
    upkeep.added.clear()
    upkeep.deleted.clear()
    for number in range(10):
        upkeep.change_role(server({"auth/role/list": {"roles": listed}}), number)


caught("is lost")(lambda: change_roles([]))
caught("has returned")(lambda: change_roles([f"r{number}" for number in range(10)]))


def compare(keys_of):
    def member(name, **_):
        keys = {"header": {"revision": 2}, "kvs": keys_of(name)}
        return server({"kv/range": keys, "cluster/member/list": {"members": []}})

    with patch.object(upkeep, "Server", member):
        upkeep.compare_members()


caught("still have different keys")(lambda: compare(lambda name: [{"value": name == "n3"}]))
caught("outlived its lease")(lambda: compare(lambda _: [{"lease": 1}]))
