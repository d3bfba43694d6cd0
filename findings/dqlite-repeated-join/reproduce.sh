#!/bin/bash
# A new node is killed after the leader has added it, and before it has removed its file "join".
# The control kills it after the join.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs dqlite-demo strace curl

is_serving() { curl -fs -m 5 -o /dev/null 127.0.0.1:8002/x; }
is_stuck() { [ "$(grep -c 'server ID already in use' log)" -ge 15 ]; }
is_decided() { is_serving || is_stuck; }

# Usage: start_second [WRAPPER...]
start_second() {
    "$@" dqlite-demo --api 127.0.0.1:8002 --db 127.0.0.1:9002 --dir data --join 127.0.0.1:9001 --verbose 2>log &
    server=$!
}

trial() {
    dqlite-demo --api 127.0.0.1:8001 --db 127.0.0.1:9001 --dir data &
    await curl -fs -X PUT -d 1 127.0.0.1:8001/x

    if is_control; then
        start_second
    else
        start_second strace -Dfqq -o /dev/null -P data/127.0.0.1:9002/join -e trace=unlinkat \
            -e inject=unlinkat:signal=KILL
    fi
    await exited_or "$server" is_serving
    stop KILL "$server"

    start_second
    await is_decided
    tail -n 3 log
    symptom_if is_stuck
    no_symptom
}

reproduce "the node repeats its join, and does not become ready"
