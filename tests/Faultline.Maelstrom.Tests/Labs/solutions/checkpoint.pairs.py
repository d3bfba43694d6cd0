"""No log: each key has two files, and a write overwrites the older one."""
import hashlib
import os

from node import Message, Node, sync_directory

node = Node()
versions = {}
values = {}


def seal(text):
    return hashlib.md5(text).hexdigest().encode() + text


def load(name):
    content = open(name, "rb").read()
    if content != seal(content[32:]):
        return
    version, key, value = content[32:].decode().split(" ")
    if int(version) > versions.get(key, 0):
        versions[key] = int(version)
        values[key] = value


@node.on("init")
def recover(_: Message):
    for name in sorted(os.listdir(".")):
        load(name)


@node.on("write")
def write(request: Message):
    key, value = request.body["key"], request.body["value"]
    version = versions.get(key, 0) + 1
    file = open(f"{key}.{version % 2}", "wb")
    file.write(seal(f"{version} {key} {value}".encode()))
    file.flush()
    os.fsync(file.fileno())
    file.close()
    sync_directory()
    versions[key] = version
    values[key] = value
    node.reply(request, {"type": "write_ok"})


@node.on("read")
def read(request: Message):
    node.reply(request, {"type": "read_ok", "value": values.get(request.body["key"])})


node.run()
