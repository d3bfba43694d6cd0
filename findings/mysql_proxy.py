"""Relays port 3307 to MySQL, and disturbs one statement. Usage: mysql_proxy.py STATEMENT delay|close|stall"""

import socket
import sys
import threading
import time
from select import select

STATEMENT, ACTION = sys.argv[1].encode(), sys.argv[2]
DELAY_SECONDS = 10
STALL_SECONDS = 600
CHUNK = 1 << 16

only_once = threading.Lock()


def relay(client: socket.socket) -> None:
    with client, socket.create_connection(("127.0.0.1", 3306)) as server:
        while True:
            source = select([client, server], [], [])[0][0]
            data = source.recv(CHUNK)
            if not data:
                return
            is_hit = STATEMENT in data.replace(b"`", b"") and only_once.acquire(blocking=False)
            if is_hit and ACTION == "delay":
                time.sleep(DELAY_SECONDS)
            target = server if source is client else client
            target.sendall(data)
            if is_hit and ACTION != "delay":
                server.recv(CHUNK)
                print("executed")
                time.sleep(STALL_SECONDS if ACTION == "stall" else 0)
                return


with socket.create_server(("127.0.0.1", 3307)) as listener:
    print("listening")
    while True:
        threading.Thread(target=relay, args=[listener.accept()[0]]).start()
