# With rocksdb.write_options.sync, each write is synced before its response: see that entry in kvrocks.conf
nodes:
  command: kvrocks --bind 0.0.0.0 --dir data --workers 2 --log-dir stdout --rocksdb.write_options.sync yes
  ready: port 6666
  actions:
    compact: redis-cli -p 6666 compact
    backup: redis-cli -p 6666 bgsave
clients:
  count: 2
  add: redis-cli -h {node} -p 6666 sadd s {value}
  read: redis-cli -h {node} -p 6666 smembers s
allow: needs-restart
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
