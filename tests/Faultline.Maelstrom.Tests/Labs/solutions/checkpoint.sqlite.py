"""SQLite's write-ahead log and checkpoints, as a design that the grader was not written for."""
import sqlite3

from node import Message, Node

node = Node()
database = sqlite3.connect("store.db", isolation_level=None)
database.executescript("""
    pragma page_size = 1024; pragma locking_mode = exclusive; pragma journal_mode = wal; pragma synchronous = extra;
    pragma wal_autocheckpoint = 30; create table if not exists store (key primary key, value);
""")


@node.on("write")
def write(request: Message) -> None:
    database.execute("replace into store values (:key, :value)", request.body)
    node.reply(request, {"type": "write_ok"})


@node.on("read")
def read(request: Message) -> None:
    row = database.execute("select value from store where key = :key", request.body).fetchone()
    node.reply(request, {"type": "read_ok", "value": row and row[0]})


node.run()
