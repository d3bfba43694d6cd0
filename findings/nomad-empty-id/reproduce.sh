#!/bin/sh
# A new Nomad server does not sync its file node-id. The copy of the image is what a power loss leaves.
# As root: unshare -mnpf --mount-proc sh reproduce.sh /path/to/nomad
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir disk || exit 2
mkfs.ext4 -q -T default image 64M >/dev/null && mount -o loop image disk || exit 2
printf '%s\n' 'disable_update_check = true' 'consul { server_auto_join = false, auto_advertise = false }' \
    'advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }' >nomad.hcl
set -- "$1" agent -server -bootstrap-expect 1 -bind 127.0.0.1 -data-dir /mnt/disk/data -config nomad.hcl
"$@" >log 2>&1 &
until curl -fs -o /dev/null -X PUT localhost:4646/v1/var/a -d '{"Items": {"a": "1"}}'; do sleep 0.2; done
cp image cut && kill -KILL $! && wait
umount disk && mount -o loop cut disk && wc -c disk/data/server/node-id
timeout 20 "$@" 2>&1 | grep -m 1 'node ID'
