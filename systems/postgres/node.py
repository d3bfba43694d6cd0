"""Runs a PostgreSQL server, and replaces the primary when it is gone: python3 node.py postgres n2 on postgresql.conf

PostgreSQL leaves the failover to others, so each node looks after it, as tools such as Patroni do: if nobody has been the primary for
three seconds, the replica with the most data is promoted. An earlier primary starts again as a replica, with a copy of the new data.
"""
import io
import os
import shutil
import socket
import subprocess
import sys
import tarfile
import threading
import time

from connection import SERVERS, Connection
from operations import Refused

PROGRAM, NAME, COMMIT, CONFIG = sys.argv[1:]
PROGRAMS = os.path.dirname(os.path.realpath(shutil.which(PROGRAM)))
DATA = "/tmp/data"
COPIES = 5433
PRIMARY = f"host={','.join(SERVERS)} user=postgres target_session_attrs=read-write connect_timeout=2"
SETTINGS = f"""
listen_addresses = '*'
unix_socket_directories = ''
primary_conninfo = '{PRIMARY}'
synchronous_standby_names = 'ANY 1 (*)'
synchronous_commit = {COMMIT}
"""
STATE = """
select case when pg_is_in_recovery() then '' else left(pg_walfile_name(pg_current_wal_lsn()), 8) end,
       greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'
"""


def command(program, *arguments):
    """The command of one of PostgreSQL's programs, which refuse to run as root."""
    user = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] if os.getuid() == 0 else []
    return [*user, f"{PROGRAMS}/{program}", "-D", DATA, *arguments]


def create():
    """Creates the data of the first primary."""
    subprocess.run(command("initdb", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "--wal-segsize=1", "--no-sync"),
                   stdout=subprocess.DEVNULL, check=True)
    with open(f"{DATA}/pg_hba.conf", "a") as file:
        file.write("host all,replication all all trust\n")
    with open(f"{DATA}/postgresql.conf", "a") as file, open(CONFIG) as config:
        file.write(config.read() + SETTINGS)


def copy():
    """Copies the data of the present primary as soon as there is one."""
    while True:
        shutil.rmtree(DATA, ignore_errors=True)
        try:
            primaries, _ = states()
            with socket.create_connection((max(primaries, key=primaries.get), COPIES), timeout=10) as source:
                with tarfile.open(fileobj=source.makefile("rb"), mode="r|") as archive:
                    archive.extractall(DATA)
            break
        except (OSError, ValueError, tarfile.TarError):
            time.sleep(0.5)
    open(f"{DATA}/standby.signal", "w").close()
    os.chmod(DATA, 0o700)
    if os.getuid() == 0:
        subprocess.run(["chown", "-R", "postgres:postgres", DATA], check=True)


def serve_copies():
    """Sends the data to others. pg_basebackup would also send the times of files, which differ when a run is repeated."""
    listener = socket.create_server(("", COPIES))
    while True:
        target, _ = listener.accept()
        try:
            with target, target.makefile("wb") as output, tarfile.open(fileobj=output, mode="w|") as archive:
                session = Connection(NAME, timeout=10)
                session.ask("select pg_backup_start('copy', true)")
                for folder, _, files in sorted(os.walk(DATA)):
                    place = os.path.relpath(folder, DATA)
                    add(archive, place, None)
                    for file in sorted(files) if place != "pg_wal" else []:
                        if file != "postmaster.pid":
                            with open(f"{folder}/{file}", "rb") as content:
                                add(archive, f"{place}/{file}", content.read())
                add(archive, "backup_label", session.ask("select labelfile from pg_backup_stop()")[0][0].encode())
        except (OSError, Refused):
            pass  # The other server asks again.


def add(archive, name, content):
    """Adds a file to an archive, or a folder without content."""
    entry = tarfile.TarInfo(name)
    if content is None:
        entry.type, entry.mode = tarfile.DIRTYPE, 0o700
        archive.addfile(entry)
    else:
        entry.size = len(content)
        archive.addfile(entry, io.BytesIO(content))


def start():
    """Starts the server with its data. Only a replica may go on with those that it had."""
    if NAME == "n1" and not os.path.exists(DATA):
        create()
    elif not os.path.exists(f"{DATA}/standby.signal"):
        copy()
    if os.path.exists(f"{DATA}/postmaster.pid"):
        os.remove(f"{DATA}/postmaster.pid")
    return subprocess.Popen(command("postgres"))


def states():
    """The timeline of each primary, and the position of each replica."""
    primaries, replicas = {}, {}
    for name in SERVERS:
        try:
            timeline, position = Connection(name, timeout=0.3).ask(STATE)[0]
            if timeline:
                primaries[name] = timeline
            else:
                replicas[name] = int(position), name
        except (OSError, Refused):
            pass
    return primaries, replicas


threading.Thread(target=serve_copies, daemon=True).start()
server, seen = start(), time.monotonic()
while server.poll() is None:
    time.sleep(0.5)
    primaries, replicas = states()
    if primaries:
        seen = time.monotonic()
        if NAME in primaries and primaries[NAME] < max(primaries.values()):
            server.send_signal(2)
            server.wait()
            server = start()
    elif time.monotonic() - seen > 3 and len(replicas) > 1 and max(replicas, key=replicas.get) == NAME:
        Connection(NAME, timeout=10).ask("select pg_promote()")
sys.exit(f"the server has ended with exit code {server.returncode}")
