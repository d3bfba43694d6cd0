summary: A client that is cut off loses its lock with its lease, and does not know it, so that two clients change the same value
# shows: was added but is missing
system: etcd
options:
  client: locks
  script: 4s c3 read, 11s c1 read, 12s c1 add, 14s c3 add, 20s c2 read
faults:
  - { kind: partition, start: 5s, end: 13s, side: [c3], other: [n1, n2, n3, c1, c2] }
seed: 1
expect: broken
