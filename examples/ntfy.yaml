# With a cache file, messages outlive a restart: https://docs.ntfy.sh/config/#message-cache
nodes:
  command: >
    ntfy serve --config /dev/null --listen-http :8080 --cache-file cache.db --cache-duration 1000h
    --visitor-request-limit-burst 1000000
  ready: http://localhost:8080/v1/health
clients:
  count: 2
  add: POST http://{node}:8080/jobs {value}
  read:
    request: GET http://{node}:8080/jobs/raw?poll=1&since=all
faults: crash,io-error,disk-full,slow-disk,clock-jump
for: 20s
