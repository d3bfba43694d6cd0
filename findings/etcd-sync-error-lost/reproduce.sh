#!/bin/bash
# One failed fsync of the directory data/member makes a new etcd 3.5 panic on a nil pointer.
# In the control, no fsync fails.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs etcd strace

is_serving() { grep 'ready to serve client requests' log; }

# Usage: start [WRAPPER...]
start() {
    "$@" etcd --data-dir "$PWD/data" >log 2>&1 &
    server=$!
    await exited_or "$server" is_serving
}

trial() {
    if is_control; then
        start
        is_serving
        no_symptom
    fi

    start strace -Dfqq -o calls -P "$PWD/data/member" -e trace=fsync -e inject=fsync:error=EIO
    stop KILL "$server"
    grep -m 1 INJECTED calls
    echo "At the next start, on a sound disk:"
    timeout -s KILL 15 etcd --data-dir "$PWD/data" 2>&1 |
        grep -oE 'ready to serve client requests|failed to publish local member' | uniq
    symptom_if grep '^panic.*nil pointer' log
    no_symptom
}

reproduce "etcd drops the error, and panics on a nil pointer"
