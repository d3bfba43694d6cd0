#!/bin/bash
# beanstalkd is killed after compaction has deleted the oldest log, and before it has copied that log's job.
# The control kills it after the copy.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs beanstalkd strace

connect() { exec 3<>/dev/tcp/127.0.0.1/11300; }

start() {
    "$@" -b "$PWD" -f 0 &
    server=$!
    await connect
}

ask() {
    printf '%b\r\n' "$1" >&3
    head -n 1 <&3
}

trial() {
    start beanstalkd
    ask 'put 0 0 60 1\r\nx' | grep INSERTED
    stop TERM "$server"

    # Each start begins a new log, and compaction needs three.
    start beanstalkd
    ask 'peek 1' | grep ^FOUND
    stop TERM "$server"

    if is_control; then
        start beanstalkd -s 4096
    else
        # Two writes prepare the new log, and four store the new job. The seventh would begin the copy.
        start strace -Dqq -o /dev/null -P "$PWD/binlog.3" -e trace=write -e inject=write:signal=KILL:when=7 \
            beanstalkd -s 4096
    fi
    ask 'put 0 0 60 1\r\ny' || true
    stop KILL "$server"

    start beanstalkd
    ask 'peek 1' >response
    symptom_if grep NOT_FOUND response
    grep ^FOUND response
    no_symptom
}

reproduce "an acknowledged job is lost"
