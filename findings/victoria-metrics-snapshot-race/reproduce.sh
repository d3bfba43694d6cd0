#!/bin/sh
# VictoriaMetrics panics if /snapshot/delete_all comes while it creates a snapshot. No fault is needed.
# No root: unshare -Urnpf sh reproduce.sh /path/to/victoria-metrics
ip link set lo up && cd "$(mktemp -d)" || exit 2
trap 'rm -rf "$PWD"' EXIT
"$1" -storageDataPath data >log 2>&1 &
until curl -fs localhost:8428/api/v1/import/prometheus -d 'm 1'; do sleep 0.2; done
curl -fs --fail-early -o /dev/null 'localhost:8428/snapshot/create?[1-500]' >/dev/null &
curl -fs --fail-early -o /dev/null 'localhost:8428/snapshot/delete_all?[1-5000]' >/dev/null
sleep 1
grep -m 1 '^panic' log
curl -fs localhost:8428/health || echo "The server has exited."
