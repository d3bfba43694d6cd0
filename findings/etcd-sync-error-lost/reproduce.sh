#!/bin/sh
# One failed sync of the directory data/member makes a new etcd 3.5 panic, and it does not serve afterwards.
# No root: unshare -Urn sh reproduce.sh /path/to/etcd
ip link set lo up && cd "$(mktemp -d)" || exit 2
timeout 20 strace -f -qq -o /dev/null -P "$PWD/data/member" -e trace=fsync -e inject=fsync:error=EIO \
    "$1" --data-dir "$PWD/data" 2>&1 | grep -E '^panic|WAL\)|cannot create|create wal'
echo "At the next start, on a sound disk:"
timeout -s KILL 12 "$1" --data-dir "$PWD/data" 2>&1 |
    grep -oE 'ready to serve client requests|failed to publish local member' | uniq
