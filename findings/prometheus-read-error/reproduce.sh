#!/bin/bash
# One failed read of the write-ahead log during a start makes Prometheus delete all later segments, which are intact.
# In the control, no read fails.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs prometheus promtool strace curl

is_ready() { curl -fs 127.0.0.1:9090/-/ready; }
names() { curl -fsS 127.0.0.1:9090/api/v1/label/__name__/values; }

# Usage: start [WRAPPER...]
start() {
    "$@" prometheus --config.file prometheus.yml --storage.tsdb.path "$PWD/data" \
        --web.enable-remote-write-receiver >>log 2>&1 &
    server=$!
    await exited_or "$server" is_ready
}

trial() {
    promtool help push &>/dev/null || undecided "a promtool with the command push is not installed: use Prometheus 3"
    touch prometheus.yml
    for name in first second third; do
        start
        echo "$name 1" | promtool push metrics http://127.0.0.1:9090/api/v1/write >/dev/null
        stop TERM "$server"
    done

    if is_control; then
        start
    else
        start strace -Dfqq -o /dev/null -P "$PWD/data/wal/00000000" -e trace=read -e inject=read:error=EIO:when=1
    fi
    stop TERM "$server"
    grep -E 'WAL read error|Deleting all segments' log | cut -d " " -f 4-

    start
    stored=$(names)
    echo "At the next start, on a sound disk: $stored"
    symptom_if grep -qv third <<<"$stored"
    no_symptom
}

reproduce "a sample in an intact segment is lost"
