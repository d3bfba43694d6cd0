"""Sockets and interfaces of a host with 10.1.0.1/8. Each case prints a line, the same natively and simulated."""
import array, ctypes, fcntl, os, resource, select, struct, subprocess, tempfile, time
from errno import *
from socket import *

libc = ctypes.CDLL(None, use_errno=True)
IP_PKTINFO, IP_MTU_DISCOVER, IP_RECVERR, IP_RECVTTL, IP_MTU, IP_FREEBIND, IP_MULTICAST_ALL = 8, 10, 11, 12, 14, 15, 49
IPV6_RECVERR, SO_TIMESTAMP, UDP_CORK, UDP_SEGMENT, TCP_INQ, SIOCOUTQ, FIONREAD = 25, 29, 1, 103, 36, 0x5411, 0x541b
OWN, GROUP = "10.1.0.1", "239.1.2.3"

def show(call, *arguments):
    try: print("", call(*arguments), end="")
    except OSError as failure: print("", errorcode[failure.errno], end="")

def raw(name, *arguments):
    show(lambda: result if (result := getattr(libc, name)(*arguments)) >= 0 else errorcode[ctypes.get_errno()])

def events(s, wait=0):
    poll = select.poll(); poll.register(s, select.POLLIN if wait else select.POLLIN | select.POLLOUT)
    return sum(found for _, found in poll.poll(wait))

def take(s, flags=0, room=999):
    """Linux delivers over loopback at once, unless it is busy."""
    events(s, 300)
    return s.recvmsg(99, room, flags | MSG_DONTWAIT)[:3]

def number(s, request): return struct.unpack("i", fcntl.ioctl(s, request, bytes(4)))[0]
def rights(*files): return [(SOL_SOCKET, SCM_RIGHTS, array.array("i", files))]

def tcp():
    with create_server(("127.0.0.1", 0)) as s: return create_connection(s.getsockname()), s.accept()[0]

def unix(kind, name=None):
    s = socket(AF_UNIX, kind)
    if name: s.bind(name)
    return s

def fails(error, call, *arguments):
    try: call(*arguments)
    except OSError as failure: assert failure.errno == error, failure
    else: assert False, "no error"

def udp(port=0, *options):
    s = socket(AF_INET, SOCK_DGRAM)
    for option in options: s.setsockopt(SOL_SOCKET, option, 1)
    s.bind(("127.0.0.1", port))
    return s

def case_borders():
    for kind in SOCK_DGRAM, SOCK_SEQPACKET:
        a, b = socketpair(AF_UNIX, kind)
        for message in b"ab", b"", b"cde": a.send(message)
        assert (b.recv(9), b.recv(9), b.recvmsg(1)[:3]) == (b"ab", b"", (b"c", [], MSG_TRUNC))

def case_unread_data_resets():
    a, b = socketpair(); a.send(b"x"); b.close()
    fails(ECONNRESET, a.recv, 1); assert a.recv(1) == b""; fails(EPIPE, a.send, b"x")

def case_long_stream():
    a, b = socketpair(); data = bytes(range(251)) * 4000
    if os.fork() == 0: a.sendall(data); os._exit(0)
    assert b.recv(len(data), MSG_WAITALL) == data; os.wait()

def case_names_and_backlog():
    s, a, b = (socket(AF_UNIX) for _ in range(3))
    s.bind(""); name = s.getsockname(); assert len(name) == 6
    fails(EADDRINUSE, a.bind, name); s.listen(0); a.connect(name)
    b.setblocking(False); fails(EAGAIN, b.connect, name)
    s.accept(); s.shutdown(SHUT_RDWR); fails(EINVAL, s.accept)

def case_passed_pipe_survives_peeking():
    a, b = socketpair(); r, w = os.pipe()
    send_fds(a, [b"xy"], [w]); os.close(w)
    os.close(array.array("i", b.recvmsg(1, 99, MSG_PEEK)[1][0][2])[0])
    data, [w], _, _ = recv_fds(b, 1, 1)
    assert (data, b.recv(9)) == (b"x", b"y")
    os.write(w, b"z"); os.close(w); assert (os.read(r, 9), os.read(r, 9)) == (b"z", b"")

def case_udp_errors():
    a, b = udp(), udp(); a.connect(b.getsockname()); b.close()
    fails(EMSGSIZE, a.send, bytes(65508))
    a.send(b"x"); fails(ECONNREFUSED, a.recv, 1)

def case_connected_udp_filters():
    a, b, c = udp(), udp(), udp(); a.connect(b.getsockname())
    c.sendto(b"no", a.getsockname()); b.sendto(b"yes", a.getsockname())
    assert a.recvmsg(1)[:3] == (b"y", [], MSG_TRUNC)

def case_full_buffer_drops():
    a, b = udp(), udp(0, SO_RCVBUF); count = 0
    for _ in range(50): a.sendto(b"x", b.getsockname())
    while select.select([b], [], [], 0)[0]: count += len(b.recv(1))
    assert count < 10

def case_shared_ports():
    for option in SO_REUSEADDR, SO_REUSEPORT:
        a = udp(0, option); port = a.getsockname()[1]
        udp(port, option); fails(EADDRINUSE, udp, port)

def case_disconnect():
    s = socket(AF_INET, SOCK_DGRAM); s.connect(("127.0.0.1", 9))
    assert ctypes.CDLL(None).connect(s.fileno(), bytes(16), 16) == 0
    assert s.getsockname() == ("0.0.0.0", 0) and getaddrinfo(None, 80)

def case_wrong_sockets():
    fails(EPROTONOSUPPORT, socket, AF_INET, SOCK_STREAM, IPPROTO_UDP)
    fails(EBADF, lambda: socket(fileno=999))

def case_descriptors_over_a_name():
    for kind in SOCK_STREAM, SOCK_SEQPACKET:
        s, a = unix(kind, f"s{kind}"), unix(kind); s.listen(); a.connect(f"s{kind}")
        r, w = os.pipe(); file = os.open("file", os.O_CREAT | os.O_RDWR); os.write(file, b"abc")
        a.send(b"1"); a.sendmsg([b"2"], rights(w, file)); a.send(b"3"); os.close(w); os.close(file)
        if os.fork() == 0:
            b = s.accept()[0]
            if kind == SOCK_SEQPACKET: b.recv(9)
            data, [(_, _, content)], flags, _ = b.recvmsg(9, 99, MSG_WAITALL | MSG_CMSG_CLOEXEC)
            w, file = array.array("i", content); show(lambda: (data, w, file, flags)); show(os.get_inheritable, file)
            os.write(w, b"z"); show(os.lseek, file, 0, os.SEEK_CUR); show(b.recv, 9); os._exit(0)
        os.wait(); show(os.read, r, 9); show(os.read, r, 9); os.close(r)

def case_descriptors_without_room():
    a, b = socketpair(AF_UNIX, SOCK_DGRAM); r, w = os.pipe()
    for room in 0, 16, 20, 24, 28: a.sendmsg([], rights(r, r, r)); show(take, b, 0, room)
    a.sendmsg([b"x"], rights(w)); os.close(w); show(events, r); show(os.read, b.fileno(), 9); show(events, r)
    show(a.sendmsg, [b"x"], rights(r, 999)); show(a.sendmsg, [b"x"], rights(*[r] * 254))
    show(a.sendmsg, [b"x"], [(SOL_SOCKET, 77, b"")]); show(a.sendmsg, [b"x"], [(77, 1, b"")]); show(take, b)
    a.sendmsg([b"y"], rights(r)); resource.setrlimit(resource.RLIMIT_NOFILE, (4, 4)); show(take, b)

def case_unread_descriptors_close():
    s, a = unix(SOCK_STREAM, "s"), unix(SOCK_STREAM); s.listen(); a.connect("s")
    file = os.open("file", os.O_CREAT); fcntl.flock(file, fcntl.LOCK_EX); c, d = tcp()
    a.sendmsg([b"x"], rights(file, c.fileno())); os.close(file); c.close(); file = os.open("file", 0)
    show(fcntl.flock, file, fcntl.LOCK_EX | fcntl.LOCK_NB); show(events, d); s.close()
    show(fcntl.flock, file, fcntl.LOCK_EX | fcntl.LOCK_NB); show(take, d); show(a.recv, 1)

def case_credentials():
    def who(content):
        process, *rest = struct.unpack("3i", content)
        return {os.getpid(): "own", child: "child"}.get(process, process), rest == [os.getuid(), os.getgid()]
    s, child = unix(SOCK_STREAM, "s"), None; show(lambda: who(s.getsockopt(SOL_SOCKET, SO_PEERCRED, 12)))
    s.setsockopt(SOL_SOCKET, SO_PASSCRED, 1); s.listen(); a = unix(SOCK_STREAM)
    if (child := os.fork()) == 0: a.connect("s"); a.send(b"1"); os._exit(0)
    os.wait(); b = s.accept()[0]; a.send(b"2")
    for end in a, b: show(who, end.getsockopt(SOL_SOCKET, SO_PEERCRED, 12))
    for _ in range(2): data, [(_, kind, content)], _ = take(b); show(lambda: (data, kind, who(content)))
    show(a.sendmsg, [b"3"], [(SOL_SOCKET, SCM_CREDENTIALS, struct.pack("3i", os.getpid(), os.getuid(), os.getgid()))])
    show(take, b, 0, 0)

def case_unix_datagrams():
    a, b, c = (unix(SOCK_DGRAM, name) for name in "abc"); c.setblocking(False)
    show(unix, SOCK_DGRAM, "a"); show(a.send, b"x"); show(a.sendto, b"x", "none"); show(unix(SOCK_STREAM).connect, "a")
    open("file", "w"); show(a.connect, "file"); a.connect("b"); show(c.sendto, b"x", "a"); show(c.connect, "a")
    c.connect("b")
    for _ in range(12): show(c.send, b"x")
    show(events, c); show(b.recvfrom, 9); show(events, c); b.close(); show(a.send, b"x"); show(a.send, b"x")
    d, e = socketpair(AF_UNIX, SOCK_DGRAM); d.sendto(b"y", "a"); show(a.recvfrom, 9)

def case_sender_of_datagrams_waits():
    a, b = unix(SOCK_DGRAM, "a"), unix(SOCK_DGRAM)
    if os.fork() == 0: [b.sendto(bytes([i]), "a") for i in range(30)]; os._exit(0)
    time.sleep(0.05); show(lambda: [a.recv(1)[0] for _ in range(30)]); os.wait()

def case_control_messages_of_udp():
    a, b = udp(), socket(AF_INET, SOCK_DGRAM); b.bind(("", 7000))
    for option in IP_PKTINFO, IP_RECVTTL, IP_RECVTOS: b.setsockopt(IPPROTO_IP, option, 1)
    a.setsockopt(IPPROTO_IP, IP_TTL, 9); a.sendto(b"x", ("127.0.0.5", 7000)); show(take, b)
    given = [(IPPROTO_IP, IP_TOS, b"\x20"), (IPPROTO_IP, IP_PKTINFO, bytes(4) + inet_aton("127.0.0.7") + bytes(4))]
    a.sendmsg([b"y"], given, 0, (OWN, 7000)); show(take, b, MSG_PEEK); show(take, b, MSG_PEEK, 50)
    show(lambda: b.recvfrom(9)[1][0]); show(a.sendmsg, [b"y"], [(IPPROTO_IP, IP_TTL, bytes(4))], 0, (OWN, 7000))
    a.setsockopt(SOL_SOCKET, SO_TIMESTAMP, 1); b.sendto(b"z", a.getsockname())
    show(lambda: abs(struct.unpack("qq", take(a)[1][0][2])[0] - time.time()) < 100)

def case_control_messages_of_six():
    a, b = socket(AF_INET6, SOCK_DGRAM), socket(AF_INET6, SOCK_DGRAM); b.bind(("::", 7000))
    for option in IPV6_RECVPKTINFO, IPV6_RECVHOPLIMIT, IPV6_RECVTCLASS: b.setsockopt(IPPROTO_IPV6, option, 1)
    a.sendmsg([b"x"], [(IPPROTO_IPV6, IPV6_HOPLIMIT, array.array("i", [5]))], 0, ("::1", 7000)); show(take, b)
    a.sendto(b"y", ("::ffff:127.0.0.1", 7000)); show(take, b, MSG_PEEK); show(lambda: b.recvfrom(9)[1][0])

def case_queue_of_errors():
    for family, level, option, name in (AF_INET, 0, IP_RECVERR, "127.0.0.1"), (AF_INET6, 41, IPV6_RECVERR, "::1"):
        s = socket(family, SOCK_DGRAM); s.sendto(b"unheard", (name, 9)); show(events, s)
        s.setsockopt(level, option, 1); s.sendto(b"x", (name, 9)); show(events, s, 300); show(s.recv, 1)
        show(events, s)
        show(s.recvmsg, 9, 99, MSG_ERRQUEUE); show(s.recvmsg, 9, 99, MSG_ERRQUEUE); show(events, s)

def case_broadcast():
    a, b, c = socket(AF_INET, SOCK_DGRAM), socket(AF_INET, SOCK_DGRAM), socket(AF_INET, SOCK_DGRAM)
    for s in b, c:
        s.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1); s.setsockopt(IPPROTO_IP, IP_PKTINFO, 1); s.bind(("", 7000))
    for name in "10.255.255.255", "127.255.255.255":
        a.setsockopt(SOL_SOCKET, SO_BROADCAST, 0); show(a.sendto, b"x", (name, 7000))
        a.setsockopt(SOL_SOCKET, SO_BROADCAST, 1); a.sendto(b"x", (name, 7000)); show(take, b); show(take, c)

def case_multicast():
    a, b, c = socket(AF_INET, SOCK_DGRAM), socket(AF_INET, SOCK_DGRAM), socket(AF_INET, SOCK_DGRAM)
    for s in b, c: s.setsockopt(SOL_SOCKET, SO_REUSEADDR, 1); s.bind((GROUP, 7000))
    def change(option, group=GROUP, at="0.0.0.0"):
        show(b.setsockopt, IPPROTO_IP, option, inet_aton(group) + inet_aton(at))
    def send(): a.sendto(b"x", (GROUP, 7000)); show(take, b); show(c.recv, 9, MSG_DONTWAIT)
    change(IP_DROP_MEMBERSHIP); change(IP_ADD_MEMBERSHIP, OWN); change(IP_ADD_MEMBERSHIP, at="10.9.9.9"); send()
    change(IP_ADD_MEMBERSHIP); change(IP_ADD_MEMBERSHIP, at=OWN); send()
    c.setsockopt(IPPROTO_IP, IP_MULTICAST_ALL, 0); a.setsockopt(IPPROTO_IP, IP_MULTICAST_TTL, b"\0"); send()
    a.setsockopt(IPPROTO_IP, IP_MULTICAST_LOOP, 0); send()
    a.setsockopt(IPPROTO_IP, IP_MULTICAST_IF, inet_aton("127.0.0.1")); change(IP_ADD_MEMBERSHIP, at="127.0.0.1"); send()

def case_corks_and_segments():
    a, b = udp(), udp(); a.connect(b.getsockname())
    a.send(b"a", MSG_MORE); show(events, b); a.send(b"b"); show(take, b)
    a.setsockopt(IPPROTO_UDP, UDP_CORK, 1); a.send(b"c"); a.send(b"d")
    a.setsockopt(IPPROTO_UDP, UDP_CORK, 0); show(take, b)
    a.setsockopt(IPPROTO_UDP, UDP_SEGMENT, 2); a.send(b"efg"); show(take, b); show(take, b)
    a, b = tcp(); b.setsockopt(IPPROTO_TCP, TCP_INQ, 1); a.send(b"a", MSG_MORE); a.send(b"b"); show(take, b)
    a.setsockopt(IPPROTO_TCP, TCP_CORK, 1); start = time.time(); a.send(b"cde")
    show(b.recvmsg, 1, 99); show(lambda: time.time() - start > 0.15); b.recv(9); a.send(b"f"); a.close()
    show(b.recv, 9)

def case_urgent_data():
    def state():
        show(lambda: (len(select.select([], [], [b], 0)[2]), events(b), number(b, FIONREAD), number(b, 0x8905)))
    def send(data, flags=0): a.send(data, flags); time.sleep(0.05); state()
    for inline in 0, 1:
        a, b = tcp(); b.setblocking(False); b.setsockopt(SOL_SOCKET, SO_OOBINLINE, inline); show(b.recv, 1, MSG_OOB)
        send(b"ab!", MSG_OOB); send(b"cd"); show(b.recv, 9, MSG_OOB | MSG_PEEK); show(b.recv, 9); state()
        show(b.recvmsg, 9, 0, MSG_OOB); show(b.recv, 9, MSG_OOB); show(b.recv, 9, MSG_PEEK); show(b.recv, 9); state()
        send(b"1", MSG_OOB); send(b"e2", MSG_OOB); send(b"3", MSG_OOB)
        for _ in range(3): show(b.recv, 9); state()

def case_waiting_for_enough():
    a, b = tcp(); a.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1); b.setsockopt(SOL_SOCKET, SO_RCVLOWAT, 3); a.send(b"a")
    show(events, b, 50); show(b.recv, 9, MSG_DONTWAIT | MSG_PEEK)
    if os.fork() == 0:
        for part in b"b", b"c", b"d", b"ef": time.sleep(0.02); a.send(part)
        os._exit(0)
    show(b.recv, 3); b.setsockopt(SOL_SOCKET, SO_RCVLOWAT, 0); show(b.recv, 3, MSG_PEEK | MSG_WAITALL); os.wait()
    raw("recv", b.fileno(), None, 9, 0); show(b.recv, 9, MSG_DONTWAIT)

def case_addresses():
    for kind in SOCK_STREAM, SOCK_DGRAM:
        for name in "2001:db8::1", "::ffff:10.9.9.9", "::7f00:1", "::ffff:" + OWN, "::1":
            show(socket(AF_INET6, kind).bind, (name, 0))
        for name in "2001:db8::a01:1", "::ffff:192.0.2.1": show(socket(AF_INET6, kind).connect, (name, 9))
        s = socket(AF_INET6, kind); s.setsockopt(IPPROTO_IPV6, IPV6_V6ONLY, 1)
        show(s.bind, ("::ffff:127.0.0.1", 0)); show(s.connect, ("::ffff:127.0.0.1", 9))
        s = socket(AF_INET, kind); s.setsockopt(IPPROTO_IP, IP_FREEBIND, 1); show(s.bind, ("10.9.9.9", 0))
        s = socket(AF_INET, kind); s.bind(("127.0.0.1", 0)); show(s.connect, ("10.9.9.9", 9))
    s = socket(AF_INET, SOCK_DGRAM); show(s.getsockopt, IPPROTO_IP, IP_MTU); s.connect(("10.9.9.9", 9))
    show(lambda: s.getsockname()[0]); show(s.getsockopt, IPPROTO_IP, IP_MTU)
    s.setsockopt(IPPROTO_IP, IP_MTU_DISCOVER, 2); show(s.send, bytes(1473)); show(s.send, bytes(1472))

def case_options():
    for kind in SOCK_STREAM, SOCK_DGRAM:
        s = socket(AF_INET6, kind)
        for level, name in ((SOL_SOCKET, SO_OOBINLINE), (SOL_SOCKET, SO_SNDLOWAT), (SOL_SOCKET, 999), (999, 1),
                            (IPPROTO_IP, IP_TTL), (IPPROTO_IPV6, IPV6_TCLASS), (IPPROTO_IPV6, IPV6_UNICAST_HOPS),
                            (IPPROTO_TCP, TCP_NODELAY), (IPPROTO_TCP, TCP_KEEPCNT), (IPPROTO_UDP, UDP_CORK)):
            for value in 4, 0, -1, 256: show(s.getsockopt, level, name); show(s.setsockopt, level, name, value)
        show(s.getsockopt, IPPROTO_IP, IP_OPTIONS, 40); show(s.setsockopt, SOL_SOCKET, SO_BINDTODEVICE, b"none")

def case_bad_memory():
    s, size = udp(), ctypes.c_int(16); f, room = s.fileno(), ctypes.create_string_buffer(200)
    raw("getsockname", f, None, ctypes.byref(size)); raw("getsockname", f, room, None)
    raw("getsockname", f, room, ctypes.byref(ctypes.c_int(-1))); raw("getsockopt", f, SOL_SOCKET, SO_TYPE, room, None)
    for name in "bind", "connect": raw(name, f, None, 16); raw(name, f, b"\2" + bytes(15), 8); raw(name, f, room, 129)
    raw("sendmsg", f, None, 0); raw("listen", os.open(".", os.O_PATH), 1); raw("listen", os.open(".", 0), 1)
    raw("read", f, room, 0); raw("recvmmsg", f, room, 1, 0, struct.pack("qq", -1, 0))

def case_accept_without_a_descriptor():
    s = create_server(("127.0.0.1", 0)); a = create_connection(s.getsockname()); a.send(b"x")
    resource.setrlimit(resource.RLIMIT_NOFILE, (5, 9)); show(s.accept)
    resource.setrlimit(resource.RLIMIT_NOFILE, (9, 9)); s.settimeout(5); show(lambda: s.accept()[0].recv(1))

def case_buffers():
    a, b = tcp(); a.send(b"abc"); events(b, 300); show(number, b, FIONREAD); show(number, b, SIOCOUTQ)
    s = create_server(("127.0.0.1", 0)); show(number, s, FIONREAD); show(number, s, SIOCOUTQ)
    a, b = socketpair(); a.send(b"abc"); show(lambda: number(a, SIOCOUTQ) > 0); b.recv(9); show(number, a, SIOCOUTQ)

def case_interfaces():
    s = socket(); show(lambda: if_nameindex()[:2]); show(if_nametoindex, "eth0"); show(if_indextoname, 1)
    show(if_indextoname, 9)
    for name in b"lo", b"eth0", b"none":
        for request in 0x8913, 0x8915, 0x8919, 0x891b, 0x8921, 0x8927, 0x8933:
            show(lambda: fcntl.ioctl(s, request, name.ljust(40, b"\0"))[16:].hex().rstrip("0"))
    room = ctypes.create_string_buffer(400)
    size = fcntl.ioctl(s, 0x8912, struct.pack("iP", 400, ctypes.addressof(room)))[0]
    show(room.raw[:size].replace, b"\0", b""); show(lambda: open("/proc/net/if_inet6").read().split())

def case_netlink():
    s = socket(AF_NETLINK, SOCK_RAW); s.bind((0, 0)); show(lambda: s.getsockname() == (os.getpid(), 0))
    for words in ("-br addr show lo", "-br addr show eth0", "-br link show eth0", "link show none", "-br -6 addr",
                  "route get 192.0.2.1"):
        show(lambda: subprocess.getoutput("ip " + words).replace("@other", "").split())
    for words in "route", "route get 10.9.9.9": show(lambda: subprocess.getoutput("ip " + words).split()[:3])

def case_lists_of_sockets():
    a, b = udp(7000), unix(SOCK_STREAM, "name"); b.listen()
    show(lambda: [line.split()[1:4] for line in open("/proc/net/udp")])
    show(lambda: [line.split()[3:6] for line in open("/proc/net/unix") if line.endswith(" name\n")])
    show(lambda: [line.split() for line in open("/proc/net/route")])

for name, case in list(globals().items()):
    if not name.startswith("case_"): continue
    with tempfile.TemporaryDirectory() as folder:
        print(name + ":", end="")
        if os.fork() == 0:
            try: os.chdir(folder); os.closerange(3, 100); case()
            except Exception as failure: print(" FAILED", repr(failure), end="")
            os._exit(0)
        print(" FAILED" if os.wait()[1] else "")
print("done")
