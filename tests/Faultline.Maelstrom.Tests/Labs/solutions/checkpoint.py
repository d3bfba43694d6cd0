"""A log with checksums, and a checkpoint that is replaced by a rename."""
import json
import os
import zlib

from node import Message, Node, sync_directory

MAX_LOG = 40_000

node = Node()
values: dict[str, str] = {}
log = open("log", "a+b")


def record_of(content: bytes) -> bytes:
    return b"%08x %s\n" % (zlib.crc32(content), content)


@node.on("init")
def recover(_: Message) -> None:
    if os.path.exists("checkpoint"):
        with open("checkpoint") as file:
            values.update(json.load(file))
    log.seek(0)
    intact = 0
    for record in log.readlines():
        content = record[9:-1]
        if record != record_of(content):
            break
        values.update(json.loads(content))
        intact += len(record)
    log.truncate(intact)
    sync_directory()


def checkpoint() -> None:
    with open("checkpoint.new", "w") as file:
        file.write(json.dumps(values))
        file.flush()
        os.fsync(file.fileno())
    os.replace("checkpoint.new", "checkpoint")
    sync_directory()
    log.truncate(0)
    os.fsync(log.fileno())


@node.on("write")
def write(request: Message) -> None:
    change = {request.body["key"]: request.body["value"]}
    log.write(record_of(json.dumps(change).encode()))
    log.flush()
    os.fdatasync(log.fileno())
    values.update(change)
    node.reply(request, {"type": "write_ok"})
    if os.path.getsize("log") > MAX_LOG:
        checkpoint()


@node.on("read")
def read(request: Message) -> None:
    node.reply(request, {"type": "read_ok", "value": values.get(request.body["key"])})


node.run()
