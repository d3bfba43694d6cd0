"""Uses one server of a Galera cluster, and prints each operation: python3 client.py linearizable n1"""
import sys
import time

from connection import Connection
from operations import CLIENT, UNTIL, Refused, now, operate, turns

CHECK, SERVER = sys.argv[1:]
connection = None


def ask(query):
    """Runs a query, with a new connection after an error."""
    global connection
    try:
        connection = connection or Connection(SERVER)
    except OSError as error:
        raise Refused from error
    try:
        return connection.ask(query)
    except (OSError, Refused):
        connection = None
        raise


def prepare():
    """Lets the first client create the tables, while the others wait."""
    while True:
        try:
            if CLIENT == "c1":
                ask("create database if not exists test")
                ask("create table if not exists test.items (item int primary key)")
                ask("create table if not exists test.texts (id int primary key, text text)")
                ask("insert ignore into test.texts values (0, '')")
            if ask("select id from test.texts"):
                return
        except (OSError, Refused):
            pass
        time.sleep(0.2)


def read_items():
    reader = Connection(SERVER)
    reader.ask("set wsrep_sync_wait = 1")
    return [int(item) for item in reader.ask("select item from test.items")]


def writes():
    """Adds rows to a table while faults strike, and reads them when everything has calmed down."""
    for _, item in turns(["add"], 0.4, until=UNTIL):
        operate("add", item, lambda: ask(f"insert into test.items values ({item})") == [])
    time.sleep(10)
    while operate("read", None, read_items) is None:
        time.sleep(1)


def registers():
    """Writes and reads a row in quick succession."""
    for kind, number in turns(["write", "read", "read"], 0.002, until=now() + 2):
        if kind == "write":
            operate("write", str(number), lambda: ask(f"update test.texts set text = '{number}'") == [])
        else:
            operate("read", None, lambda: ask("select text from test.texts")[0])


def transactions():
    """Reads a list and appends to it in one transaction of the level repeatable read."""
    for _, number in turns(["append"], 0.05, until=now() + 3):
        operate("txn", [["r", 0, None], ["append", 0, number]], lambda: append(number), step="append")


def append(number):
    ask("begin")
    seen = [int(word) for word in ask("select text from test.texts where id = 0")[0].split()]
    ask(f"update test.texts set text = concat(text, ' {number}') where id = 0")
    ask("commit")
    return [["r", 0, seen], ["append", 0, number]]


prepare()
{"set-elements": writes, "linearizable": registers, "snapshot-isolation": transactions}[CHECK]()
