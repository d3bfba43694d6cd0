summary: After a failed snapshot Redis 7.0.0 sends an empty line with each error (Redis pull request 10786)
# shows: does not follow the protocol
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  persistence: snapshots
  script: 1s c1 snapshot, 2s c1 multi
faults:
  - { kind: disk-full, start: 0.5s, end: 3s, nodes: [n1] }
for: 15s
expect: broken
