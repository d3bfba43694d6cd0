"""Builds up each kind of state that the kernel keeps for a process, and prints all of it again and again."""
import ctypes
import fcntl
import mmap
import os
import resource
import select
import signal
import socket
import threading
import time

libc = ctypes.CDLL(None, use_errno=True)
libc.shmat.restype = ctypes.c_void_p
MADV_WIPEONFORK, PR_SET_PDEATHSIG, PR_GET_PDEATHSIG, FE_UPWARD = 18, 1, 2, 0x800


def child(work):
    pid = os.fork()
    if pid == 0:
        os._exit(work() or 0)
    return pid


def ask(work):
    return os.waitstatus_to_exitcode(os.waitpid(child(work), 0)[1])


def is_locked(name, lock):
    try:
        lock(os.open(name, os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        return 1


def create(name, content=b"x" * 4096):
    file = os.open(name, os.O_RDWR | os.O_CREAT)
    os.write(file, content)
    return file


def say(*words):
    print(*words, flush=True)


def say_process() -> None:
    """Leaves out the kernel's own regions, whose addresses are real in the emulated sandbox."""
    say(open("/proc/self/status").read())
    say("".join(line for line in open("/proc/self/maps") if "[v" not in line and "[stack]" not in line))


def orphan():
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGWINCH)
    for _ in range(30):
        time.sleep(0.1)
        death = ctypes.c_int()
        libc.prctl(PR_GET_PDEATHSIG, ctypes.byref(death))
        os.write(shared_position, b"o")
        memory[0] += 1
        say("orphan", os.getpid(), os.getppid(), os.getsid(0), os.getpgrp(), death.value)
        grown.append(bytearray(100_000 if len(grown) % 2 else 300_000))
        say_process()


def daemon():
    os.setsid()
    child(orphan)


def worker():
    libc.prctl(15, b"worker")
    libm = ctypes.CDLL("libm.so.6")
    libm.fesetround(FE_UPWARD)
    for _ in range(30):
        time.sleep(0.1)
        name = open("/proc/thread-self/comm").read().strip()
        say(name, threading.get_native_id(), libm.fegetround(), sorted(signal.sigpending()))


os.makedirs("/var/tmp/state/folder")
os.chdir("/var/tmp/state")
os.umask(0o27)
resource.setrlimit(resource.RLIMIT_NOFILE, (500, 600))
for name in "qazwsx":
    create("folder/" + name)
os.rename("folder/z", "folder/y")
os.link("folder/q", "twin")
os.symlink("folder/a", "link")
os.mkfifo("fifo")
fifo = os.open("fifo", os.O_RDWR)
listener = socket.socket(socket.AF_UNIX)
listener.bind("socket")
listener.listen()
shared_position, removed = create("shared"), create("removed", b"gone")
own_position = os.open("shared", os.O_RDWR)
os.lseek(own_position, 4096, os.SEEK_SET)
os.unlink("removed")
create("removed", b"another")
in_memory = os.memfd_create("memory")
os.write(in_memory, b"kept")
fcntl.flock(create("flocked"), fcntl.LOCK_EX)
fcntl.lockf(create("locked"), fcntl.LOCK_EX, 10, 5)
held = create("mapped")
fcntl.flock(held, fcntl.LOCK_EX)
libc.mmap(None, 4096, mmap.PROT_READ, mmap.MAP_SHARED, held, 0)
os.close(held)
for held in create("only mapped"), os.open(".", os.O_TMPFILE | os.O_RDWR), os.memfd_create("only/mapped"):
    os.ftruncate(held, 4096)
    libc.mmap(None, 4096, mmap.PROT_READ, mmap.MAP_SHARED, held, 0)
    os.close(held)
os.unlink("only mapped")
grown = []
mapped = mmap.mmap(create("written"), 4096)
memory = mmap.mmap(-1, 8 << 20)
memory[5 << 20] = 7
wiped = mmap.mmap(-1, 4096, mmap.MAP_PRIVATE)
wiped.madvise(MADV_WIPEONFORK)
wiped[0] = 1
segment = libc.shmget(42, 100, 0o1600)
counter = ctypes.c_int.from_address(libc.shmat(segment, None, 0))
reader, writer = os.pipe()
internet = socket.create_server(("", 80))
for one, flags in (2, os.O_APPEND), (writer, os.O_DIRECT), (internet, os.O_ASYNC), (reader, os.O_NONBLOCK):
    fcntl.fcntl(one, fcntl.F_SETFL, flags)
signal.signal(signal.SIGHUP, lambda *_: say("handled"))
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1, signal.SIGUSR2])
ended = child(lambda: 9)
ask(daemon)
thread = threading.Thread(target=worker)
thread.start()
os.kill(os.getpid(), signal.SIGUSR1)
signal.pthread_kill(thread.ident, signal.SIGUSR2)
number = os.stat("twin").st_ino

for turn in range(30):
    select.select([reader], [], [], 0.1)
    mapped[turn], counter.value = turn, counter.value + 1
    os.write(shared_position, b"p")
    os.write(os.open("fifo", os.O_WRONLY), b"f")
    os.kill(os.getpid(), signal.SIGHUP)
    socket.socket(socket.AF_UNIX).connect("socket")
    listener.accept()
    say_process()
    say(
        os.listdir("folder"), os.readlink("link"), os.stat("folder/q").st_ino == number, os.stat("twin").st_nlink,
        os.stat("folder").st_mtime_ns, os.stat("shared").st_mtime_ns, oct(os.stat("locked").st_mode), os.umask(0o27),
        os.lseek(shared_position, 0, os.SEEK_CUR), os.lseek(own_position, 1, os.SEEK_CUR), os.read(fifo, 9),
        os.pread(removed, 9, 0), os.pread(in_memory, 9, 0), sum(open("written", "rb").read()), memory[0],
        memory[5 << 20], counter.value, libc.shmget(42, 0, 0) == segment, ask(lambda: wiped[0]),
        [ask(lambda: is_locked(*one)) for one in
         [("flocked", fcntl.flock), ("mapped", fcntl.flock), ("locked", fcntl.lockf), ("shared", fcntl.flock)]],
        [(os.fstat(one).st_ino, os.readlink(f"/proc/self/fd/{one}"), fcntl.fcntl(one, fcntl.F_GETFL))
         for one in (1, 2, reader, writer, listener.fileno(), internet.fileno(), own_position)],
        resource.getrlimit(resource.RLIMIT_NOFILE), sorted(signal.sigpending()), os.get_inheritable(reader),
        hex(id(bytearray(1 << 20))), open("/proc/self/cmdline").read().split("\0")[1], child(lambda: 0))

thread.join()
say(os.waitpid(ended, 0), signal.sigwaitinfo([signal.SIGUSR1]).si_pid == os.getpid())
