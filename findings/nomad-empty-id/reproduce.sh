#!/bin/bash
# A new Nomad server does not fsync its file node-id. The control syncs the disk before the power loss.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs nomad curl
needs_root

put() { curl -fs -o /dev/null -X PUT 127.0.0.1:4646/v1/var/a -d '{"Items": {"a": "1"}}'; }

start() {
    nomad agent -server -bootstrap-expect 1 -bind 127.0.0.1 -data-dir "$PWD/disk/data" -config nomad.hcl >log 2>&1 &
    server=$!
    await exited_or "$server" put
}

trial() {
    make_disk disk 64M
    cat >nomad.hcl <<END
disable_update_check = true
consul { server_auto_join = false, auto_advertise = false }
advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
END
    start

    lose_power disk "$server"
    wc -c disk/data/server/node-id
    start
    symptom_if grep -m 1 'node ID failed' log
    put
    no_symptom
}

reproduce "the server cannot start, because its ID is empty"
