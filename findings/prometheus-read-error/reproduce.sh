#!/bin/sh
# One failed read of the write-ahead log during a start makes Prometheus delete all later segments, which are intact.
# No root: unshare -Urnpf --mount-proc sh reproduce.sh /directory/with/prometheus/and/promtool
ip link set lo up && cd "$(mktemp -d)" && touch prometheus.yml || exit 2
trap 'rm -rf "$PWD"' EXIT
bin=$1
start() { # start [COMMAND THAT RUNS IT...]
    "$@" "$bin/prometheus" --config.file prometheus.yml --storage.tsdb.path "$PWD/data" \
        --web.enable-remote-write-receiver >>log 2>&1 &
    until curl -fs -o /dev/null localhost:9090/-/ready; do sleep 0.2; done
}
stop() { kill -TERM -1; wait; }
names() { curl -s localhost:9090/api/v1/label/__name__/values; echo; }

for name in first second third; do
    start && echo "$name 1" | "$bin/promtool" push metrics http://localhost:9090/api/v1/write >/dev/null
    names && stop
done
echo "A start in which reads of the first segment fail for a moment:"
start strace -f -qq -o /dev/null -P "$PWD/data/wal/00000000" -e trace=read -e inject=read:error=EIO:when=1 && stop
grep -E 'WAL read error|Deleting all segments' log | cut -d " " -f 4-
echo "At the next start, on a sound disk:"
start && names
