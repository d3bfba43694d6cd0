summary: Redis 7.0.0 does not sync the folder of a snapshot, so a power loss takes a SAVE back (Redis pull request 10737)
# shows: ^set-elements
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  persistence: snapshots
  script: 2s c1 add, 2s c1 add, 2s c1 add, 2s c1 add
faults:
  - { kind: power-loss, start: 2.5s, end: 3s, nodes: [n1], keeps: nothing }
for: 14s
seed: 2
expect: broken
