#!/bin/bash
# Garage acknowledges objects that it could not write. It has three replicas and the default fsync settings, and
# ordinary uploads fill its ext4 disks. The control has larger disks.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs garage curl
needs_root

# Usage: at NODE ARGUMENT...
at() { garage -c "$1.toml" "${@:2}"; }

# Usage: s3 NODE OBJECT [OPTION...]
s3() {
    curl -fs -m 20 --aws-sigv4 aws:amz:garage:s3 -H x-amz-content-sha256:UNSIGNED-PAYLOAD -u "$key:$secret" \
        "${@:3}" "127.0.0.1:39${1}0/bucket/$2"
}

# Usage: start NODE DISK-SIZE
start() {
    make_disk "disk$1" "$2"
    cat >"$1.toml" <<END
metadata_dir = "meta$1"
data_dir = "disk$1/data"
replication_factor = 3
rpc_bind_addr = "127.0.0.1:39${1}1"
rpc_public_addr = "127.0.0.1:39${1}1"
rpc_secret = "$secret"
s3_api = { s3_region = "garage", api_bind_addr = "127.0.0.1:39${1}0" }
END
    at "$1" server &
    await at "$1" status
}

form_cluster() {
    at 1 node connect "$(at 2 node id -q)"
    at 1 node connect "$(at 3 node id -q)"
    at 2 node connect "$(at 3 node id -q)"
    for node in 1 2 3; do
        await at 1 layout assign -z "z$node" -c 1G "$(at "$node" node id -q | cut -c 1-16)"
    done
    at 1 layout apply --version 1
    sleep 5
    at 1 key import --yes "$key" "$secret"
    at 1 bucket create bucket
    at 1 bucket allow --read --write bucket --key "$key"
}

is_readable() {
    for node in 1 2 3; do
        if s3 "$node" "$1" | cmp -s - "$1"; then return 0; fi
    done
    return 1
}

trial() {
    export RUST_LOG=off
    key=GK$(printf %024d 0)
    secret=$(printf %064d 0)
    size=12M
    if is_control; then size=64M; fi
    for node in 1 2 3; do start "$node" "$size"; done
    form_cluster >/dev/null

    acknowledged=()
    for object in object{1..24}; do
        head -c 500000 /dev/urandom >"$object"
        if s3 1 "$object" -X PUT --data-binary "@$object"; then acknowledged+=("$object"); fi
    done
    echo "Blocks by size in bytes:"
    find disk? -name '*.zst*' -printf '%s\n' | sort -n | uniq -c

    lost=0
    for object in "${acknowledged[@]}"; do
        is_readable "$object" || lost=$((lost + 1))
    done
    echo "${#acknowledged[@]} of 24 PUTs were acknowledged, and $lost of these objects cannot be read at any node."
    [ "${#acknowledged[@]}" -gt 0 ]
    symptom_if [ "$lost" -gt 0 ]
    no_symptom
}

reproduce "acknowledged objects cannot be read"
