#!/bin/bash
# Redis publishes its new manifest before it has synced the old log. strace only delays that sync, as a busy disk would.
# The control syncs the disk before the power loss.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs redis-server redis-cli redis-check-aof strace
needs_root

put() { redis-cli set a 1 | grep -x OK; }
has_value() { redis-cli -p 6380 get a | grep -qx 1; }

trial() {
    make_disk disk 32M
    strace -Dfqq -o /dev/null -P "$PWD/disk/appendonlydir/appendonly.aof.1.incr.aof" -e trace=fdatasync \
        -e inject=fdatasync:delay_enter=2s \
        redis-server --dir disk --appendonly yes --appendfsync everysec --rdb-key-save-delay 5000000 >/dev/null &
    server=$!
    await put
    sleep 4
    printf 'set b 2\nbgrewriteaof\n' | redis-cli

    lose_power disk "$server"
    redis-server --port 6380 --dir disk --appendonly yes >log &
    await exited_or $! has_value
    if has_value; then no_symptom; fi
    echo y | redis-check-aof --fix disk/appendonlydir/appendonly.aof.manifest | tail -n 1
    symptom_if grep 'Bad file format' log
}

reproduce "Redis cannot start"
