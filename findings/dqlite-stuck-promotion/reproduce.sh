#!/bin/sh
# The leader is killed after it has logged the promotion of a second voter, and before it has sent that entry.
# As root, with strace: unshare -mnpf --mount-proc sh reproduce.sh /path/to/dqlite-demo
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir disk || exit 2
mkfs.ext4 -q image 256M >/dev/null && mount -o loop image disk || exit 2
demo=$1
start() {
    LIBDQLITE_TRACE=1 "$demo" --api "127.0.0.1:800$1" --db "127.0.0.1:900$1" --dir disk ${2:+--join "$2"} 2>"log$1" &
}
ask() { curl -fsS -m 5 "$@" && echo; }

start 1 && leader=$!
until ask -X PUT -d 1 localhost:8001/x 2>/dev/null; do sleep 0.2; done
start 2 127.0.0.1:9001
until ask localhost:8002/x 2>/dev/null; do sleep 0.2; done

# The next two writes to the log add node 3 and promote it. strace holds the leader after the second.
strace -qq -o /dev/null -p "$leader" -f -e trace=io_submit -e inject=io_submit:delay_exit=60s:when=2 &
tracer=$!
sleep 2 && start 3 127.0.0.1:9001
sleep 10 && kill -KILL "$leader" "$tracer" && sleep 1 && start 1

# A minute later no node answers, and node 3 has rejected each request for its vote.
sleep 60
for node in 1 2 3; do ask "localhost:800$node/x"; done
grep -c 'local server has a leader -> reject' log3
