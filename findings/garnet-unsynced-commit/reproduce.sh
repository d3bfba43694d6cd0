#!/bin/sh
# Garnet with --aof-commit-wait never syncs its log. The copy of the image is what a power loss leaves.
# As root: unshare -mnpf --mount-proc sh reproduce.sh /path/to/garnet-server
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir disk || exit 2
mkfs.ext4 -q -T default image 256M >/dev/null && mount -o loop image disk || exit 2
set -- "$1" --memory 64m --index 1m --device-type RandomAccess --checkpointdir disk --recover --aof --aof-commit-wait
start() {
    "$@" >/dev/null &
    until redis-cli ping >/dev/null 2>&1; do sleep 0.2; done
}

# The directories and files exist on the disk before the write that is lost.
start "$@" && redis-cli set first 1 && sync -f disk
redis-cli set second "$(printf %9000d 2)"
cp image cut && kill -KILL $! && wait
umount disk && mount -o loop cut disk
start "$@" && echo "After the power loss:" && redis-cli keys '*'
