#!/bin/bash
# VictoriaMetrics panics if /snapshot/delete_all arrives while it creates a snapshot.
# The control lists the snapshots instead.
# Usage: bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs victoria-metrics curl

trial() {
    victoria-metrics -storageDataPath data >log 2>&1 &
    await curl -fs 127.0.0.1:8428/api/v1/import/prometheus -d 'm 1'

    request=delete_all
    if is_control; then request=list; fi
    curl -fs --fail-early '127.0.0.1:8428/snapshot/create?[1-500]' >/dev/null &
    curl -fs --fail-early "127.0.0.1:8428/snapshot/$request?[1-5000]" >/dev/null || true
    sleep 1
    symptom_if grep -m 1 '^panic' log
    curl -fsS -o /dev/null 127.0.0.1:8428/health
    no_symptom
}

reproduce "the server panics"
