#!/bin/sh
# A new node is killed after it has created info.yaml, and before it has created cluster.yaml.
# As root, with strace: unshare -mnpf --mount-proc sh reproduce.sh /path/to/dqlite-demo
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt || exit 2
set -- "$1" --api 127.0.0.1:8001 --db 127.0.0.1:9001 --dir data
timeout 20 strace -qq -o /dev/null -f -P data/127.0.0.1:9001/cluster.yaml -e trace=/^rename \
    -e inject=/^rename:signal=KILL "$@"
timeout 20 "$@" 2>&1 | head -n 1
