#!/bin/bash
# The leader commits a follower's statement, but its response is lost, and then the connection is reset.
# In the control, the response arrives.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs dqlite-demo curl nft ss

# Usage: start NUMBER [OPTION...]
start() {
    dqlite-demo --api "127.0.0.1:800$1" --db "127.0.0.1:900$1" --dir data "${@:2}" &
    servers[$1]=$!
    await curl -s -m 5 "127.0.0.1:800$1/x"
}

# Usage: put NUMBER VALUE
put() { curl -fsS -m 60 -o /dev/null -X PUT -d "$2" "127.0.0.1:800$1/x"; }

has_value() { [ "$(curl -fs -m 5 127.0.0.1:8001/x)" = "$1" ]; }

# Usage: ports_of PID. Lists the local ports of its connections to the leader.
ports_of() { ss -Htnp state established dport 9001 | awk -F '[ :]+' "/pid=$1,/ { print \$4 }" | paste -sd ,; }

trial() {
    start 1
    start 2 --join 127.0.0.1:9001
    start 3 --join 127.0.0.1:9001
    put 2 initial

    ports="{ $(ports_of "${servers[2]}") }"
    nft add table ip faults
    nft add chain ip faults input '{ type filter hook input priority 0; }'
    is_control || nft add rule ip faults input tcp dport "$ports" 'tcp flags & rst == 0' drop
    put 2 first &
    request=$!
    await has_value first
    put 1 second
    has_value second

    nft add rule ip faults input tcp sport "$ports" reject with tcp reset
    wait "$request"
    echo "Reads returned first, second, and now $(curl -fsS 127.0.0.1:8001/x)."
    symptom_if has_value first
    has_value second
    no_symptom
}

reproduce "one write takes effect twice, and undoes a later one"
