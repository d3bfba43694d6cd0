# Accepted tasks are kept in a queue on the disk, and continue after a restart:
# https://www.meilisearch.com/docs/learn/async/asynchronous_operations
nodes:
  command: meilisearch --http-addr 0.0.0.0:7700 --no-analytics --max-indexing-threads 1
  ready: http://localhost:7700/health
  actions:
    snapshot: curl -fsS -X POST localhost:7700/snapshots
clients:
  count: 2
  add: 'POST http://{node}:7700/indexes/s/documents [{"id": {value}}]'
  read:
    request: GET http://{node}:7700/indexes/s/documents?limit=100000
    answer: json results.*.id
faults: crash,power-loss,slow-disk,clock-jump
for: 20s
