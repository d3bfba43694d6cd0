"""Each generation is one file, which begins with the whole state and goes on with the changes."""
import json
import os
import struct
import zlib

from node import Message, Node, sync_directory

node = Node()
values = {}
generation = 0
size = 0
file = None


def frame(change):
    content = json.dumps(change).encode()
    return struct.pack(">II", len(content), zlib.crc32(content)) + content


def read_frames(name):
    data = open(name, "rb").read()
    changes = []
    while len(data) >= 8:
        length, checksum = struct.unpack(">II", data[:8])
        content = data[8:8 + length]
        if length == 0 or zlib.crc32(content) != checksum:
            break
        changes.append(json.loads(content))
        data = data[8 + length:]
    return changes


def append(change):
    global size
    size += os.write(file, frame(change))
    os.fsync(file)


def remove_others():
    for name in os.listdir("."):
        if name != str(generation):
            os.remove(name)
    sync_directory()


def begin_generation():
    global generation, size, file
    generation += 1
    size = 0
    file = os.open(str(generation), os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
    append(values)
    sync_directory()
    remove_others()


@node.on("init")
def recover(_: Message):
    global generation
    for number in sorted(map(int, os.listdir(".")), reverse=True):
        changes = read_frames(str(number))
        if changes:
            generation = number
            break
    else:
        changes = []
    for change in changes:
        values.update(change)
    remove_others()
    begin_generation()


@node.on("write")
def write(request: Message):
    if size > 55_000:
        begin_generation()
    change = {request.body["key"]: request.body["value"]}
    append(change)
    values.update(change)
    node.reply(request, {"type": "write_ok"})


@node.on("read")
def read(request: Message):
    node.reply(request, {"type": "read_ok", "value": values.get(request.body["key"])})


node.run()
