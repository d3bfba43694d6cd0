"""Cases of TCP, each with what Linux answers. A client prints those that differ, and then how many it has tried.

    loopback          the client and a server in one process
    server, client    for two simulated hosts, whose faults begin or end every 20 s
    namespaces        the client in this network namespace and the server in another, with nftables between them
"""
import ctypes
import errno
import os
import select
import signal
import struct
import subprocess
import sys
import threading
import time
from socket import *

MODE = sys.argv[1]
HOST = "127.0.0.1" if MODE == "loopback" else "10.0.0.1"
PORT, NARROW_PORT, CLOSED_PORT = 8000, 8001, 8002
FLAGS = "IN OUT RDHUP HUP ERR".split()
tried = 0
pipes_broken = []


def expect(name, expected, *found):
    global tried
    tried += 1
    if list(found) != expected:
        print(f"{name}: {list(found)} instead of {expected}")


def attempt(call, *arguments):
    try:
        return call(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def ready(sock, awaited=None, milliseconds=60_000):
    """Waits for one of the flags of poll, and names all that are set."""
    def ask(names, time):
        poll = select.poll()
        poll.register(sock, sum(getattr(select, "POLL" + name) for name in names))
        return sum(flags for _, flags in poll.poll(time))
    if awaited:
        ask([awaited], milliseconds)
    flags = ask(FLAGS, 0)
    return " ".join(name for name in FLAGS if flags & getattr(select, "POLL" + name))


def limited(sock, option):
    sock.setsockopt(SOL_SOCKET, option, struct.pack("ll", 0, 200_000))
    return sock


def linger(sock, seconds):
    sock.setsockopt(SOL_SOCKET, SO_LINGER, struct.pack("ii", 1, seconds))
    return sock


def keep_alive(sock):
    sock.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1)
    for option, value in (TCP_KEEPIDLE, 1), (TCP_KEEPINTVL, 1), (TCP_KEEPCNT, 3):
        sock.setsockopt(IPPROTO_TCP, option, value)
    return sock


def state(sock):
    return sock.getsockopt(IPPROTO_TCP, TCP_INFO, 104)[0]


def drain(sock):
    return sum(map(len, iter(lambda: sock.recv(1 << 20), b"")))


def serve(peer):
    wish = peer.recv(8, MSG_WAITALL).strip()
    if wish == b"vanish":
        linger(peer, 0)  # So that no socket outlives the process in a namespace that "loses power".
    peer.sendall(b"+")
    if wish == b"big":
        peer.sendall(bytes(900_000))
    elif wish == b"count":
        peer.sendall(b"%d" % drain(peer))
    elif wish == b"unread":
        ready(peer, "IN")
        peer.sendall(b"bye")
    elif wish == b"bye":
        peer.sendall(b"bye")
    elif wish == b"abort":
        linger(peer, 0).recv(1)
    elif wish == b"halves":
        peer.sendall(b"1234")
        time.sleep(0.1)
        peer.sendall(b"5678")
    elif wish == b"ticks":
        while attempt(peer.send, b"x") == 1:
            time.sleep(0.01)
    else:
        threading.Event().wait()
    peer.close()


def start_server():
    narrow, listener = create_server(("", NARROW_PORT), backlog=1), create_server(("", PORT))

    def accept():
        while narrow:
            threading.Thread(target=serve, args=[listener.accept()[0]], daemon=True).start()
    threading.Thread(target=accept, daemon=True).start()


def ask(wish):
    sock = socket()
    sock.connect((HOST, PORT))
    sock.sendall(wish.encode().ljust(8))
    assert sock.recv(1) == b"+"
    return sock


def begin_to_connect(port):
    sock = socket()
    sock.setblocking(False)
    assert sock.connect_ex((HOST, port)) == errno.EINPROGRESS
    return sock


def streams():
    s = ask("big")
    first = len(s.recv(1_000_000))
    expect("a large answer comes in parts", [True, 900_000], first < 900_000, first + drain(s))
    s = ask("count")
    expect("a blocking write is whole", [3 << 20], s.send(bytes(3 << 20)))
    s.shutdown(SHUT_WR)
    expect("a half-closed socket reads", ["EPIPE", b"3145728"], attempt(s.send, b"x"), s.recv(99, MSG_WAITALL))
    s = ask("deaf")
    expect("a write that must not wait is short", [True], 0 < s.send(bytes(20 << 20), MSG_DONTWAIT) < 20 << 20)
    limited(s, SO_SNDTIMEO)
    while isinstance(sent := attempt(s.send, bytes(1 << 20)), int):
        pass
    expect("SO_SNDTIMEO", ["EAGAIN", ""], sent, ready(s))
    s = limited(ask("deaf"), SO_SNDTIMEO)
    expect("SO_SNDTIMEO after some bytes", [True], 0 < s.send(bytes(20 << 20)) < 20 << 20)
    expect("SO_RCVTIMEO", ["EAGAIN"], attempt(limited(ask("deaf"), SO_RCVTIMEO).recv, 1))
    s = ask("halves")
    expect("MSG_WAITALL", [b"1", b"12345678"], s.recv(1, MSG_PEEK), s.recv(8, MSG_WAITALL))
    s = ask("deaf")
    s.shutdown(SHUT_RD)
    expect("SHUT_RD", [b"", "IN OUT RDHUP"], s.recv(1), ready(s))
    expect("connected", [1, "EISCONN"], state(s), attempt(s.connect, (HOST, PORT)))


def endings():
    s = ask("unread")
    s.send(b"x")
    expect("a close with unread input resets", ["IN OUT RDHUP HUP ERR"], ready(s, "ERR"))
    expect("a reset comes once, after the data", [b"bye", "ECONNRESET", b"", "EPIPE", "ENOTCONN"],
           *[attempt(s.recv, 9) for _ in range(3)], attempt(s.send, b"x"), attempt(s.getpeername))
    s = ask("bye")
    expect("the peer has closed", ["IN OUT RDHUP", 8, 1], ready(s, "RDHUP"), state(s), s.send(b"x"))
    ready(s, "ERR")
    expect("its answer outlasts a write", [b"bye", b""], s.recv(9), s.recv(9))
    pipes_broken.clear()
    expect("then EPIPE with SIGPIPE", ["EPIPE", "EPIPE", "EPIPE", 2], attempt(s.send, b"x"), attempt(s.send, b"x"),
           attempt(s.send, b"x", MSG_NOSIGNAL), len(pipes_broken))
    s = ask("abort")
    s.send(b"x")
    ready(s, "ERR")
    expect("SO_LINGER of 0, and SO_ERROR", [errno.ECONNRESET, 0, 7, "ENOTCONN"], s.getsockopt(SOL_SOCKET, SO_ERROR),
           s.getsockopt(SOL_SOCKET, SO_ERROR), state(s), attempt(s.shutdown, SHUT_RDWR))
    s = limited(linger(ask("deaf"), 1), SO_SNDTIMEO)
    s.send(bytes(20 << 20))
    start = time.monotonic()
    s.close()
    expect("SO_LINGER waits for unsent data", [True], time.monotonic() - start > 0.9)


def openings():
    expect("nobody listens", ["ECONNREFUSED"], attempt(socket().connect, (HOST, CLOSED_PORT)))
    s = begin_to_connect(CLOSED_PORT)
    expect("refused later", ["IN OUT RDHUP HUP ERR", errno.ECONNREFUSED, "ECONNABORTED"], ready(s, "OUT"),
           s.getsockopt(SOL_SOCKET, SO_ERROR), attempt(s.connect, (HOST, CLOSED_PORT)))
    kept = []
    for waits in 60_000, 60_000, 200, 200:
        kept.append(begin_to_connect(NARROW_PORT))
        ready(kept[-1], "OUT", waits)
        time.sleep(0.05)
    expect("a backlog of 1", ["OUT", "OUT", "", ""], *map(ready, kept))
    s = kept[-1]
    expect("still connecting", ["EALREADY", "EAGAIN", "EAGAIN", 2], attempt(s.connect, (HOST, NARROW_PORT)),
           attempt(s.recv, 1), attempt(s.send, b"x"), state(s))
    expect("connect with SO_SNDTIMEO", [errno.EINPROGRESS], limited(socket(), SO_SNDTIMEO).connect_ex((HOST, NARROW_PORT)))


def bound(address, *options, family=AF_INET):
    sock = socket(family)
    for option in options:
        sock.setsockopt(*(option if isinstance(option, tuple) else (SOL_SOCKET, option, 1)))
    return attempt(sock.bind, address) or sock


def outcome(sock):
    return sock if isinstance(sock, str) else "bound"


def ports():
    first = bound(("", 8010))
    expect("two binds", ["EADDRINUSE", "EADDRINUSE", "EINVAL"], outcome(bound(("", 8010))),
           outcome(bound(("127.0.0.1", 8010), SO_REUSEADDR)), attempt(first.bind, ("", 8011)))
    first, second = bound(("", 8012), SO_REUSEADDR), bound(("", 8012), SO_REUSEADDR)
    expect("SO_REUSEADDR lets only one listen", [None, "EADDRINUSE"], first.listen(), attempt(second.listen))
    both = [bound(("", 8013), SO_REUSEPORT) for _ in range(2)]
    [listener.listen(64) for listener in both]
    kept = [create_connection(("127.0.0.1", 8013)) for _ in range(40)]
    expect("SO_REUSEPORT shares connections", ["IN", "IN"], *[ready(listener, "IN") for listener in both])
    for port, options, again in (8014, [], "EADDRINUSE"), (8015, [SO_REUSEADDR], "bound"):
        listener = bound(("", port), *options)
        listener.listen()
        client = create_connection(("127.0.0.1", port))
        listener.accept()[0].close()
        client.recv(1), client.close(), listener.close()
        expect("TIME_WAIT", ["EADDRINUSE", again], outcome(bound(("", port))), outcome(bound(("", port), SO_REUSEADDR)))
    listener = limited(create_server(("", 8016)), SO_RCVTIMEO)
    expect("accept with SO_RCVTIMEO", ["EAGAIN", 10], attempt(listener.accept), state(listener))
    client = create_connection(("127.0.0.1", 8016))
    ready(listener, "IN")
    listener.close()
    expect("a listener closes before it accepts", ["ECONNRESET"], attempt(client.recv, 1))
    listener = create_server(("", 8017))
    threading.Timer(0.1, listener.shutdown, [SHUT_RDWR]).start()
    expect("shutdown ends accept", ["EINVAL"], attempt(listener.accept))
    expect("another host's address", ["EADDRNOTAVAIL"], outcome(bound(("10.9.9.9", 0))))
    if has_ipv6 and not isinstance(bound(("::1", 0), family=AF_INET6), str):
        both, only = bound(("::", 8018), family=AF_INET6), bound(("::", 8019), (IPPROTO_IPV6, IPV6_V6ONLY, 1), family=AF_INET6)
        both.listen(), only.listen()
        client = create_connection(("127.0.0.1", 8018))
        found = [both.accept()[1][0], outcome(bound(("", 8018))), outcome(bound(("", 8019))),
                 attempt(create_connection, ("127.0.0.1", 8019))]
        assert found == ["::ffff:127.0.0.1", "EADDRINUSE", "bound", "ECONNREFUSED"], found


def options():
    s = socket()
    expect("a new socket", ["OUT HUP", "ENOTCONN", "EPIPE", "ENOTCONN"], ready(s), attempt(s.recv, 1),
           attempt(s.send, b"x"), attempt(s.shutdown, SHUT_WR))
    for level, name, value, back in [
        (SOL_SOCKET, SO_REUSEADDR, 5, 1), (SOL_SOCKET, SO_KEEPALIVE, 1, 1), (SOL_SOCKET, SO_SNDBUF, 10_000, 20_000),
        (SOL_SOCKET, SO_RCVBUF, 1, 2304), (IPPROTO_TCP, TCP_NODELAY, 1, 1), (IPPROTO_TCP, TCP_KEEPIDLE, 7, 7),
        (IPPROTO_TCP, TCP_KEEPIDLE, 0, "EINVAL"), (IPPROTO_TCP, TCP_KEEPCNT, 4, 4), (SOL_SOCKET, SO_TYPE, 1, "ENOPROTOOPT"),
        (IPPROTO_TCP, TCP_USER_TIMEOUT, 3000, 3000), (IPPROTO_IPV6, IPV6_V6ONLY, 1, "ENOPROTOOPT"),
    ]:
        expect(f"option {name} of {level}", [back], attempt(s.setsockopt, level, name, value) or s.getsockopt(level, name))
    expect("options of two numbers", [(1, 3), (0, 200_000)],
           struct.unpack("ii", linger(s, 3).getsockopt(SOL_SOCKET, SO_LINGER, 8)),
           struct.unpack("ll", limited(s, SO_RCVTIMEO).getsockopt(SOL_SOCKET, SO_RCVTIMEO, 16)))
    s.listen()
    client = create_connection(("127.0.0.1", s.getsockname()[1]))
    accepted = s.accept()[0]
    expect("an accepted socket inherits", [1, 7, "EAGAIN"], accepted.getsockopt(IPPROTO_TCP, TCP_NODELAY),
           accepted.getsockopt(IPPROTO_TCP, TCP_KEEPIDLE), attempt(accepted.recv, 1))
    unspecified = ctypes.create_string_buffer(16)
    expect("connect to AF_UNSPEC resets", [0, "IN OUT RDHUP HUP ERR"],
           ctypes.CDLL(None).connect(client.fileno(), unspecified, 16), ready(accepted, "ERR"))


class SimulatedFaults:
    def next(self, _):
        time.sleep(20.5 - time.time() % 20)


class RealFaults:
    def __init__(self):
        self.place = subprocess.Popen(["unshare", "-n", "sh", "-c", "echo; read _"], stdin=-1, stdout=-1)
        self.place.stdout.readline()
        self.enter = f"nsenter -t {self.place.pid} -n"
        subprocess.run(f"""ip link add c0 type veth peer name s0 netns {self.place.pid}
            ip addr add 10.1.0.1/8 dev c0; ip link set c0 up
            {self.enter} sh -ec 'ip addr add {HOST}/8 dev s0; ip link set s0 up; ip link set lo up'""",
                       shell=True, check=True)
        self.next("start")

    def next(self, fault):
        # Packets are dropped where they arrive: a sender would notice a rule of its own.
        for enter, cuts in ("", fault in ("partition", "power")), (self.enter, fault in ("partition", "power", "one way")):
            rule = "iifname { c0, s0 } drop" if cuts else ""
            rules = f"""table ip cases; flush table ip cases
                table ip cases {{ chain input {{ type filter hook input priority 0; {rule}\n}}\n}}\n"""
            subprocess.run(f"{enter} nft -f -", shell=True, check=True, input=rules.encode())
        if fault in ("power", "crash"):
            self.server.kill()
            self.server.wait()
        if fault == "start":
            command = [*self.enter.split(), sys.executable, __file__, "server"]
            self.server = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], stdout=-1)
            self.server.stdout.readline()


def failures(faults):
    idle, alive, impatient, patient = ask("deaf"), keep_alive(ask("deaf")), ask("deaf"), ask("count")
    impatient.setsockopt(IPPROTO_TCP, TCP_USER_TIMEOUT, 1500)
    expect("keep-alive with answers", ["OUT"], ready(alive, "IN", 5000))
    faults.next("partition")
    impatient.send(b"x"), patient.send(b"late"), patient.shutdown(SHUT_WR)
    expect("TCP_USER_TIMEOUT", ["IN OUT RDHUP HUP ERR", "ETIMEDOUT", "EPIPE"], ready(impatient, "IN", 15_000),
           attempt(impatient.recv, 1, MSG_DONTWAIT), attempt(impatient.send, b"x"))
    expect("keep-alive without answers", ["IN OUT RDHUP HUP ERR", "ETIMEDOUT", b""], ready(alive, "IN", 15_000),
           attempt(alive.recv, 1, MSG_DONTWAIT), attempt(alive.recv, 1, MSG_DONTWAIT))
    expect("an idle connection notices nothing", ["OUT", 1], ready(idle), state(idle))
    faults.next("healed")
    expect("data is sent again", [b"4"], patient.recv(9))

    ticks = ask("ticks")
    faults.next("one way")
    ticks.recv(1 << 20, MSG_DONTWAIT if ready(ticks, "IN") else 0)
    time.sleep(1)
    attempt(ticks.recv, 1 << 20, MSG_DONTWAIT)
    expect("a one-way cut stalls the other direction", ["OUT"], ready(ticks, "IN", 1000))
    faults.next("healed")
    expect("and it flows again", [300], len(ticks.recv(300, MSG_WAITALL)))
    ticks.close(), idle.close()

    idle, probing = ask("vanish"), ask("vanish")
    faults.next("power")
    expect("a host without power sends nothing", ["OUT"], ready(idle, "IN", 1000))
    faults.next("start")
    expect("the connection stays half open", ["OUT", 1, "ECONNRESET"], ready(idle), idle.send(b"x"), attempt(idle.recv, 1))
    expect("keep-alive finds that out", ["ECONNRESET"], attempt(keep_alive(probing).recv, 1))

    idle, unread = ask("deaf"), ask("deaf")
    unread.send(b"x")
    while struct.unpack_from("i", unread.getsockopt(IPPROTO_TCP, TCP_INFO, 104), 24)[0]:
        time.sleep(0.01)
    faults.next("crash")
    expect("the kernel closes for a crashed process", [b"", "ECONNRESET", "ECONNREFUSED"], idle.recv(1),
           attempt(unread.recv, 1), attempt(socket().connect, (HOST, PORT)))


signal.signal(signal.SIGPIPE, lambda *_: pipes_broken.append(1))
if MODE in ("loopback", "server"):
    start_server()
if MODE == "server":
    print("listens", flush=True)
    threading.Event().wait()
faults = RealFaults() if MODE == "namespaces" else SimulatedFaults()
for cases in [streams, endings, openings] + ([ports, options] if MODE == "loopback" else [lambda: failures(faults)]):
    cases()
print(tried, "cases", flush=True)
os._exit(0)
