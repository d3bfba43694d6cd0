# With --aof-commit-wait, the log is flushed before the response. The default device does not load on Debian 12.
# https://microsoft.github.io/garnet/docs/getting-started/configuration
nodes:
  command: >
    garnet-server --bind 0.0.0.0 --protected-mode no --memory 64m --page 1m --index 1m --checkpointdir data
    --device-type RandomAccess --recover --aof --aof-commit-wait --aof-memory 8m --aof-page-size 2m
  ready: port 6379
  actions:
    checkpoint: redis-cli save
clients:
  count: 2
  add: redis-cli -h {node} sadd s {value}
  read: redis-cli -h {node} smembers s
  timeout: 10s
allow: needs-restart
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
