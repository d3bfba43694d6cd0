#!/bin/bash
# New ZooKeeper servers do not start after a power loss. The copy of the image is what that leaves. As root:
# unshare -mnpf --mount-proc bash reproduce.sh /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
[ $$ = 1 ] && ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir data || exit 2
mkfs.ext4 -q -T default image 1G && mount -o loop image data || exit 2
jars=$1
start() { # start NUMBER [COMMAND THAT RUNS IT...]
    mkdir -p "data/$1" && echo "$1" >"data/$1/myid" && sync "data/$1/myid"
    printf '%s\n' tickTime=1000 initLimit=5 syncLimit=2 admin.enableServer=false "dataDir=$PWD/data/$1" \
        "clientPort=218$1" server.{1,2,3}=127.0.0.1 | sed -E 's/^server.(.).*/&:288\1:388\1/' >"$1.cfg"
    "${@:2}" java -cp "$jars" org.apache.zookeeper.server.quorum.QuorumPeerMain "$1.cfg" >>"$1.log" 2>&1 &
}
stop() { kill -KILL -1; wait; } 2>/dev/null

for number in 1 2 3; do start "$number"; done
until java -cp "$jars" org.apache.zookeeper.ZooKeeperMain create /a 2>&1 | grep Created; do sleep 1; done
cp image cut && stop && umount data && mount -o loop cut data
for number in 1 2 3; do start "$number"; done
sleep 10
grep -m1 'No snapshot found' ./*.log
