"""Starts three servers of etcd on six given ports, writes 2,400 keys with eight clients, and prints the processor time of it all."""
import base64, http.client, json, os, subprocess, sys, tempfile, threading, time

clients, peers = sys.argv[1:4], sys.argv[4:7]
members = ",".join(f"n{port}=http://127.0.0.1:{port}" for port in peers)


def put(connection, key):
    connection.request("POST", "/v3/kv/put", json.dumps({"key": base64.b64encode(key.encode()).decode(), "value": "eA=="}))
    assert b"revision" in connection.getresponse().read()


def write(number):
    connection = http.client.HTTPConnection("127.0.0.1", int(clients[number % 3]))
    for count in range(300):
        put(connection, f"{number}-{count}")
    written.append(number)


# Simulated files are in memory, so the real ones are too.
with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
    servers = [
        subprocess.Popen(
            ["etcd", f"--name=n{peer}", f"--data-dir={folder}/{peer}", f"--initial-cluster={members}",
             *(f"--{option}-urls=http://127.0.0.1:{peer}" for option in ("listen-peer", "initial-advertise-peer")),
             *(f"--{option}-urls=http://127.0.0.1:{client}" for option in ("listen-client", "advertise-client"))],
            stderr=subprocess.DEVNULL)
        for client, peer in zip(clients, peers)]
    time.sleep(3)
    written = []
    threads = [threading.Thread(target=write, args=(number,)) for number in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for server in servers:
        server.kill()
        server.wait()
assert len(written) == 8
print(sum(os.times()[:4]))
