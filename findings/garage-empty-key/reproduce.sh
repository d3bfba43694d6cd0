#!/bin/sh
# A new Garage node does not sync its key. The copy of the image is what a power loss leaves.
# As root: unshare -mnpf --mount-proc sh reproduce.sh /path/to/garage
ip link set lo up && mount -t tmpfs none /mnt && cd /mnt && mkdir disk || exit 2
mkfs.ext4 -q -T default image 64M >/dev/null && mount -o loop image disk || exit 2
cat >garage.toml <<END
metadata_dir = "disk/meta"
data_dir = "disk/data"
metadata_fsync = true
data_fsync = true
replication_factor = 1
rpc_bind_addr = "127.0.0.1:3901"
rpc_secret = "$(printf %064d 0)"
s3_api = { s3_region = "garage", api_bind_addr = "127.0.0.1:3900" }
END
export GARAGE_CONFIG_FILE=garage.toml RUST_LOG=error
"$1" server &
until "$1" status >/dev/null 2>&1; do sleep 0.2; done
"$1" layout assign -z z -c 1G "$("$1" node id -q | cut -c 1-16)" >/dev/null && "$1" layout apply --version 1 >/dev/null
"$1" bucket create bucket | head -n 2
cp image cut && kill -KILL $! && wait
umount disk && mount -o loop cut disk && wc -c disk/meta/node_key
timeout 10 "$1" server 2>&1 | grep -m 1 node_key
