"""Watches files, changes /dev, drops capabilities and filters its calls. Then it prints their state now and then."""

import ctypes
import fcntl
import os
import signal
import struct
import threading
import time

libc = ctypes.CDLL(None)
SECCOMP, SIGALTSTACK, GETPGRP, UMASK, GETSID = 317, 131, 111, 95, 124
ALLOW, FAIL, KILL = 0x7FFF0000, 0x50001, 0x80000000
PR_CAPBSET_DROP, CAP_NET_RAW, IN_ALL_EVENTS = 24, 13, 0xFFF


def forbid(call: int, action: int, *, all_threads: bool) -> None:
    rules = [(0x20, 0, 0, 0), (0x15, 0, 1, call), (6, 0, 0, action), (6, 0, 0, ALLOW)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *rule) for rule in rules))
    assert libc.syscall(SECCOMP, 1, all_threads, struct.pack("HP", len(rules), ctypes.addressof(code))) == 0


def stricter_thread() -> None:
    time.sleep(1)
    forbid(GETSID, FAIL, all_threads=True)
    forbid(UMASK, FAIL, all_threads=False)
    for _ in range(8):
        time.sleep(0.2)
        assert libc.syscall(UMASK, 0o22) == libc.syscall(GETPGRP) == -1


os.makedirs("watched/0")
removed = os.open("removed", os.O_CREAT | os.O_RDWR)
watcher = libc.inotify_init1(os.O_NONBLOCK)
for name in b"watched", b"watched/0", b"removed":
    assert libc.inotify_add_watch(watcher, name, IN_ALL_EVENTS) > 0
os.unlink("removed")
os.symlink("/tmp/log", "/dev/log")
sealed = os.memfd_create("sealed", os.MFD_ALLOW_SEALING)
fcntl.fcntl(sealed, fcntl.F_ADD_SEALS, fcntl.F_SEAL_GROW)
signal.signal(signal.SIGTRAP, signal.SIG_IGN)
assert libc.prctl(PR_CAPBSET_DROP, CAP_NET_RAW, 0, 0, 0) == 0
assert libc.capset(struct.pack("II", 0x20080522, 0), struct.pack("6I", 2, 3, 0, 0, 0, 0)) == 0

# A snapshot makes this call in each thread.
forbid(SIGALTSTACK, KILL, all_threads=False)
forbid(GETPGRP, FAIL, all_threads=False)
threading.Thread(target=stricter_thread).start()
for step in range(10):
    os.rename(f"watched/{step}", f"watched/{step + 1}")
    with open(f"watched/{step + 1}/file", "a") as file:
        file.write("text")
    os.write(removed, b"text")
    os.mkdir(f"/dev/own{step}")
    time.sleep(0.3)
    print(os.read(watcher, 4096).hex(), os.listdir("/dev"), os.lstat("/dev/log"))
    print(libc.syscall(UMASK, 0o22), libc.syscall(GETPGRP), fcntl.fcntl(sealed, fcntl.F_GET_SEALS))
    with open("/proc/self/status") as status:
        print([line for line in status if line.startswith(("Cap", "Seccomp", "SigIgn"))], flush=True)
