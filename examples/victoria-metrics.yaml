# A snapshot has all data so far, and an unclean shutdown does not corrupt it. So each add ends with a snapshot.
# https://docs.victoriametrics.com/victoriametrics/single-server-victoriametrics/#storage
nodes:
  command: victoria-metrics -storageDataPath data -inmemoryDataFlushInterval 1s -search.latencyOffset 0s
  ready: http://localhost:8428/health
  actions:
    merge: curl -fsS localhost:8428/internal/force_merge
    forget: curl -fsS localhost:8428/snapshot/delete_all
clients:
  count: 2
  add: >
    curl --fail-early -fsS {node}:8428/api/v1/import/prometheus -d 'm{value} {value}'
    --next -fsS {node}:8428/snapshot/create
  read: # The range includes the future, where a clock that is set back leaves the samples.
    request: GET http://{node}:8428/api/v1/export/csv?match=m{value}&format=__value__&end=2100-01-01
    answer: match (?m)^\d+
faults: crash,power-loss,io-error,disk-full,slow-disk
for: 20s
