#!/bin/sh
# Redis publishes its new manifest before it has synced the old log. strace only delays that sync, as a busy disk would.
# The copy of the image is what a power loss leaves. As root: unshare -mnpf --mount-proc sh reproduce.sh /usr/bin
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir live after || exit 2
mkfs.ext4 -q -T default image 32M && mount -o loop image live || exit 2
strace -f -qq -o /dev/null -P /mnt/live/appendonlydir/appendonly.aof.1.incr.aof -e trace=fdatasync \
    -e inject=fdatasync:delay_enter=2s \
    "$1/redis-server" --dir live --appendonly yes --appendfsync everysec --rdb-key-save-delay 5000000 >/dev/null &
until "$1/redis-cli" set a 1 2>/dev/null; do sleep 0.2; done
sleep 4
printf 'set b 2\nbgrewriteaof\n' | "$1/redis-cli"
cp image cut && mount -o loop cut after
timeout 5 "$1/redis-server" --port 6380 --dir after --appendonly yes | tail -1
echo y | "$1/redis-check-aof" --fix after/appendonlydir/appendonly.aof.manifest | tail -1
