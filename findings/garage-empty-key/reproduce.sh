#!/bin/bash
# A new Garage node does not fsync its key. The control syncs the disk before the power loss.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs garage
needs_root

start() {
    garage server >log 2>&1 &
    server=$!
    await exited_or "$server" garage status
}

trial() {
    make_disk disk 64M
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
    start
    garage layout assign -z z -c 1G "$(garage node id -q | cut -c 1-16)" >/dev/null
    garage layout apply --version 1 >/dev/null
    garage bucket create bucket >/dev/null

    lose_power disk "$server"
    wc -c disk/meta/node_key
    start
    symptom_if grep -m 1 'Corrupt node_key' log
    garage status >/dev/null
    no_symptom
}

reproduce "the node cannot start, because its key is empty"
