"""Unix sockets and UDP on one host. Prints only what fails, and must print the same natively and simulated."""
import array, ctypes, os, select
from errno import *
from socket import *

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

for name, case in list(globals().items()):
    try: name.startswith("case_") and case()
    except Exception as failure: print(name, repr(failure))
print("done")
