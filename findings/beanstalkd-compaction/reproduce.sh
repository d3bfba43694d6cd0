#!/bin/bash
# beanstalkd is killed after compaction has deleted the oldest log, and before it has copied that log's job.
# No root: unshare -Urnpf --mount-proc bash reproduce.sh beanstalkd
ip link set lo up && cd "$(mktemp -d)" || exit 2
start() { "$@" -b "$PWD" -f 0 & sleep 1; exec 3<>/dev/tcp/127.0.0.1/11300; }
stop() { kill $!; wait $!; }
ask() { printf '%b\r\n' "$1" >&3; echo "${1%% *}: $(head -1 <&3)"; }

start "$1"; ask 'put 0 0 60 1\r\nx'; stop
# Each start begins a new log, and compaction needs three.
start "$1"; ask 'peek 1'; stop
# Two writes prepare the new log, and four store the new job. The seventh would begin the copy.
start strace -qq -y -o calls -P "$PWD/binlog.1" -P "$PWD/binlog.3" -e trace=write,unlink,unlinkat \
    -e inject=write:signal=KILL:when=7 "$1" -s 4096
ask 'put 0 0 60 1\r\ny'; wait $!
tail -n 3 calls
start "$1"; ask 'peek 1'; stop
