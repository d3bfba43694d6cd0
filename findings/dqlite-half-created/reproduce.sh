#!/bin/bash
# A new node is killed after it has created info.yaml, and before it has created cluster.yaml.
# The control kills it after its first start.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs dqlite-demo strace curl

put() { curl -fs -m 5 -X PUT -d 1 127.0.0.1:8001/x; }

# Usage: start [WRAPPER...]
start() {
    "$@" dqlite-demo --api 127.0.0.1:8001 --db 127.0.0.1:9001 --dir data >log 2>&1 &
    server=$!
    await exited_or "$server" put
}

trial() {
    if is_control; then
        start
    else
        start strace -Dfqq -o /dev/null -P data/127.0.0.1:9001/cluster.yaml -e trace=/^rename \
            -e inject=/^rename:signal=KILL
    fi
    stop KILL "$server"

    start
    symptom_if grep -m 1 'inconsistent info.yaml and cluster.yaml' log
    await put
    no_symptom
}

reproduce "the node cannot start again"
