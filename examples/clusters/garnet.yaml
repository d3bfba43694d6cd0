# A failover without FORCE waits until the replica has all writes:
# https://microsoft.github.io/garnet/docs/commands/cluster
nodes:
  count: 3
  command: >
    garnet-server --bind 0.0.0.0 --protected-mode no --memory 64m --page 1m --index 1m --checkpointdir data
    --device-type FileStream --recover --aof --aof-commit-wait --aof-memory 8m --aof-page-size 2m
    --cluster --cluster-announce-ip {address} --gossip-delay 1
  ready: port 6379
  setup: redis-cli cluster set-config-epoch {number}
  actions:
    checkpoint: redis-cli -e save
    failover: test {name} != n3 && redis-cli -e cluster failover # Garnet holds no election, so only one replica asks.
setup: |
  redis-cli -e -h n1 cluster addslotsrange 0 16383
  for node in n2 n3; do redis-cli -e -h $node cluster meet $(getent hosts n1 | cut -d ' ' -f 1) 6379; done
  sleep 3
  for node in n2 n3; do redis-cli -e -h $node cluster replicate $(redis-cli -h n1 cluster myid); done
clients:
  count: 2
  pause: 500ms
  add: redis-cli -c -h {node} sadd s {value}
  read: redis-cli -c -h {node} smembers s
  timeout: 10s
faults: crash,partition,pause
for: 20s
