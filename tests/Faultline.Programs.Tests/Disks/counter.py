"""Counts in a server, and prints "found N" after each connection and "stored N" after each commit: counter.py redis|postgres"""
import socket
import struct
import sys
import time


def redis(*words):
    server.write(" ".join(words).encode() + b"\r\n")
    server.flush()
    line = server.readline()
    if line[:1] in (b"", b"-"):
        raise OSError(line)
    return server.readline() if line[:1] == b"$" and line != b"$-1\r\n" else b""


def postgres(query):
    """Sends a query, or the first message for None. Returns the first value of the answer."""
    body = query.encode() + b"\0" if query else b"\0\3\0\0user\0postgres\0\0"
    server.write((b"Q" if query else b"") + struct.pack("!i", len(body) + 4) + body)
    server.flush()
    value = b""
    while (kind := server.read(1)) != b"Z":
        if not kind:
            raise OSError
        content = server.read(struct.unpack("!i", server.read(4))[0] - 4)
        if kind == b"E" and b"\0CXX" in content:
            print("found -1", content, flush=True)
        if kind == b"E":
            raise OSError(content)
        value = content[6:] if kind == b"D" else value
    server.read(5)
    return value


while True:
    try:
        with socket.create_connection(("n1", 7000), timeout=0.3) as connection, connection.makefile("rwb") as server:
            if sys.argv[1] == "redis":
                number = int(redis("get", "counter") or 0)
            else:
                postgres(None)
                postgres("create table if not exists slots as select generate_series(0, 8) slot, 0 number, '' filling")
                number = int(postgres("select case count(*) when 9 then max(number) else -1 end from slots"))
            print("found", number, flush=True)
            while True:
                number += 1
                if sys.argv[1] == "redis":
                    redis("set", "counter", str(number))
                else:
                    postgres(f"update slots set number = {number}, filling = repeat('x', 900) where slot = {number % 9}")
                print("stored", number, flush=True)
                if number % 7 == 0 and sys.argv[1] == "redis":
                    redis("bgrewriteaof")
                elif number % 3 == 0 and sys.argv[1] == "postgres":
                    postgres("checkpoint")
                time.sleep(0.25)
    except OSError:
        time.sleep(0.2)
