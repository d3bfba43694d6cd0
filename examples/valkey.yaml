# With `appendfsync always`, each write is synced before its response: https://valkey.io/topics/persistence/
nodes:
  command: >
    valkey-server --protected-mode no --appendonly yes --appendfsync always --auto-aof-rewrite-min-size 4kb --save ''
  ready: port 6379
  actions:
    rewrite: valkey-cli bgrewriteaof
clients:
  count: 2
  add: valkey-cli -h {node} sadd s {value}
  read: valkey-cli -h {node} smembers s
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
