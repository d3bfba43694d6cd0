#!/bin/sh
# A new node is killed after the leader has added it, and before it has removed its file "join".
# As root, with strace: unshare -mnpf --mount-proc sh reproduce.sh /path/to/dqlite-demo
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt || exit 2
"$1" --api 127.0.0.1:8001 --db 127.0.0.1:9001 --dir data &
until curl -fs -o /dev/null -X PUT -d 1 localhost:8001/x; do sleep 0.2; done

set -- "$1" --api 127.0.0.1:8002 --db 127.0.0.1:9002 --dir data --join 127.0.0.1:9001 --verbose
strace -qq -o /dev/null -f -P data/127.0.0.1:9002/join -e trace=unlinkat -e inject=unlinkat:signal=KILL "$@"
timeout 20 "$@" 2>log &
sleep 15 && curl -sS localhost:8002/x
tail -n 3 log
