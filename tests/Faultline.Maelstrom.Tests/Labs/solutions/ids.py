"""Snowflake IDs. The node reserves time in a file before it uses it."""
import os
import time

from node import Message, Node, sync_directory

RESERVE = 3000

node = Node()
reserved = int(open("reserved").read()) if os.path.exists("reserved") else 0
latest = reserved
counter = 0


def reserve(until: int) -> None:
    with open("reserved.new", "w") as file:
        file.write(str(until))
        file.flush()
        os.fsync(file.fileno())
    os.replace("reserved.new", "reserved")
    sync_directory()


@node.on("generate")
def generate(request: Message) -> None:
    global reserved, latest, counter
    now = time.time_ns() // 1_000_000
    counter += 1
    if now > latest:
        latest, counter = now, 0
    if counter == 4096:
        latest, counter = latest + 1, 0
    if latest >= reserved:
        reserved = latest + RESERVE
        reserve(reserved)
    machine = node.nodes.index(node.id)
    node.reply(request, {"type": "generate_ok", "id": latest << 22 | machine << 12 | counter})


node.run()
