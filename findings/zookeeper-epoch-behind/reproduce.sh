#!/bin/bash
# A leader of ZooKeeper cannot store its accepted epoch, leads anyway, and refuses its next start. No root:
# unshare -Urnpf --mount-proc bash reproduce.sh /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
[ $$ = 1 ] && ip link set lo up && cd "$(mktemp -d)" || exit 2
jars=$1
start() { # start NUMBER [COMMAND THAT RUNS IT...]
    mkdir -p "data/$1" && echo "$1" >"data/$1/myid" && sync "data/$1/myid"
    printf '%s\n' tickTime=1000 initLimit=5 syncLimit=2 admin.enableServer=false "dataDir=$PWD/data/$1" \
        "clientPort=218$1" server.{1,2,3}=127.0.0.1 | sed -E 's/^server.(.).*/&:288\1:388\1/' >"$1.cfg"
    "${@:2}" java -cp "$jars" org.apache.zookeeper.server.quorum.QuorumPeerMain "$1.cfg" >>"$1.log" 2>&1 &
}
stop() { kill -KILL -1; wait; } 2>/dev/null
await_epoch() { until [ "$(cat data/3/version-2/currentEpoch 2>/dev/null)" = "$1" ]; do sleep 1; done; }

start 3; start 2; await_epoch 1; sleep 1; stop
start 3 strace -fqq --seccomp-bpf -o /dev/null -P "$PWD/data/3/version-2/acceptedEpoch.tmp" -e trace=fsync \
    -e inject=fsync:error=EIO
sleep 5; start 2; start 1; await_epoch 2; stop
start 3; wait
grep -m1 'accepted epoch.*less than' 3.log
