#!/bin/bash
# The leader is killed after it has logged the promotion of a second voter, and before it has sent that entry.
# The control kills it after the promotion.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs dqlite-demo strace curl
needs_root

# Usage: start NUMBER [OPTION...]
start() {
    LIBDQLITE_TRACE=1 dqlite-demo --api "127.0.0.1:800$1" --db "127.0.0.1:900$1" --dir disk "${@:2}" 2>"log$1" &
    servers[$1]=$!
}

has_value() { curl -fs -m 5 "127.0.0.1:800$1/x" | grep -qx 1; }

trial() {
    make_disk disk 256M
    start 1
    await curl -fs -m 5 -X PUT -d 1 127.0.0.1:8001/x
    start 2 --join 127.0.0.1:9001
    await has_value 2

    victims=("${servers[1]}")
    if ! is_control; then
        # The next two writes to the log add node 3 and promote it. strace holds the leader after the second.
        strace -fqq -o /dev/null -p "${servers[1]}" -e trace=io_submit -e inject=io_submit:delay_exit=60s:when=2 &
        victims+=($!)
        sleep 2
    fi
    start 3 --join 127.0.0.1:9001
    sleep 10
    stop KILL "${victims[@]}"
    start 1

    deadline=$((SECONDS + 60))
    while [ "$SECONDS" -lt "$deadline" ]; do
        if has_value 1 || has_value 2 || has_value 3; then no_symptom; fi
        sleep 1
    done
    for server in "${servers[@]}"; do kill -0 "$server"; done
    symptom_if grep -m 1 'local server has a leader -> reject' log2 log3
}

reproduce "all three nodes run, but none responds for a minute"
