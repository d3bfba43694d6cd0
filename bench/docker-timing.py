"""Measures the delays of Docker Engine that the simulator imitates. The image must have sh and sleep.

Usage, as root in a directory with images.tar: tests/Faultline.Cli.Tests/Compose/on-engine python3 THIS-FILE IMAGE
"""

import ctypes
import os
import socket
import struct
import subprocess
import sys
import time

IMAGE = sys.argv[1]
QUERY = struct.pack(">6H", 1, 0x100, 1, 0, 0, 0) + b"\x06victim\0\0\x01\0\x01"


def docker(*words: str) -> str:
    return subprocess.check_output(["docker", *words], text=True).strip()


def pid_of(name: str) -> int:
    return int(docker("inspect", "--format", "{{.State.Pid}}", name))


def time_to_live() -> int | None:
    with socket.socket(type=socket.SOCK_DGRAM) as asker:
        asker.settimeout(5)
        asker.sendto(QUERY, ("127.0.0.11", 53))
        response = asker.recv(512)
    return int.from_bytes(response[-10:-6], "big") if response[7] else None


docker("network", "create", "measured")
for container in "asker", "victim":
    docker("run", "--detach", "--network", "measured", "--name", container, IMAGE, "sleep", "999")
assert ctypes.CDLL(None).setns(os.open(f"/proc/{pid_of('asker')}/ns/net", os.O_RDONLY), 0) == 0
print("time to live of an address:", time_to_live(), "s")

delays = []
for _ in range(9):
    os.kill(pid_of("victim"), 9)
    killed = time.monotonic()
    while time_to_live() is not None:
        time.sleep(0.005)
    delays.append(round(time.monotonic() - killed, 2))
    docker("wait", "victim")
    docker("start", "victim")
print("seconds for which a name outlives its container:", sorted(delays))

script = "read now _ </proc/uptime; echo $now; exit 1"
docker("run", "--detach", "--restart", "on-failure:8", "--name", "failing", IMAGE, "sh", "-c", script)
while len(starts := [float(word) for word in docker("logs", "failing").split()]) < 9:
    time.sleep(10)
print("seconds between starts:", [round(starts[i + 1] - starts[i], 2) for i in range(8)])
