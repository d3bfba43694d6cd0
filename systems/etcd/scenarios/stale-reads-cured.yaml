summary: Ordinary reads ask a majority of the servers, and are never stale
system: etcd
options:
  client: keys
  script: 4s c1 put, 9s c1 put, 10s c3 get, 22s c3 get
faults:
  - { kind: partition, start: 5s, end: 13s, side: [n3, c3], other: [n1, n2, c1, c2] }
seed: 1
