summary: A member of etcd 3.4.23 catches up from a snapshot, and sends its watches old events again (etcd issue 15271)
# shows: a watch has gone back
system: etcd
options:
  client: key-space
  operations: watch
  script: 3s c1 watch, 3s c2 watch, 3.5s c1 put, 5.5s c2 put, 5.5s c2 put, 5.5s c2 put, 5.5s c2 put
  snapshot-count: 2
  watches: 5
faults:
  - { kind: partition, start: 4s, end: 6s, side: [n1], other: [n2, n3] }
  - { kind: crash, start: 5.9s, end: 5.95s, nodes: [n2, n3] }
for: 14s
seed: 3
expect: broken
