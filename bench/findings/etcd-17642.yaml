summary: Published bug 17642 of etcd, as a plain search found it and shrink left it
system: etcd
options:
  client: leases
  commit-interval: 5ms
  operations: lock
  snapshot-count: 5
  script: >-
    2.468825s c3 lock, 2.6714698s c3 lease, 2.7691304s c2 lease, 2.7938402s c3 put, 2.897414s c2 lock, 2.951138s c3 put,
    4.1791369s c3 lease, 4.1875036s c2 lease, 4.28714s c3 get, 4.3026912s c2 lease, 4.5639039s c2 get,
    4.5642406s c3 lock, 4.7271076s c2 put, 4.759384s c3 get, 4.8704858s c3 lease, 4.9584553s c3 lock, 4.9841384s c2 get,
    5.0112443s c3 get
faults:
  - { kind: partition, start: 2.463054s, end: 6.7164684s, side: [n1], other: [n3, n2], oneWay: false }
  - { kind: crash, start: 4.9111485s, end: 4.9611485s, nodes: [n3, n2] }
latency: 1ms..10ms
for: 12s
seed: 7
expect: broken
