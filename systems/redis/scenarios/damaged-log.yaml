summary: The power fails just as a rewrite begins. Redis then refuses its old log, and redis-check-aof cannot repair it
# shows: Bad file format reading the append only file
system: redis
nodes: 1
clients: 1
options:
  check: set-elements
  persistence: everysec
  script: 2.1s c1 add, 2.2s c1 multi, 2.3s c1 multi, 2.4s c1 multi, 2.5s c1 multi, 2.6s c1 rewrite
faults:
  - { kind: power-loss, start: 2.6s, end: 4s, nodes: [n1], keeps: metadata, lasts: 100ms,
      when: { sync: appendonlydir/appendonly.aof.1.incr.aof } }
for: 15s
expect: broken
