summary: Published bug 17642 of etcd, as a plain search found it and shrink left it
system: etcd
options:
  client: leases
  commit-interval: 5ms
  operations: lock
  snapshot-count: 5
  script: >-
    2.468825s c3 lock 103000000, 2.6714698s c3 lease 103000001, 2.7691304s c2 lease 102000002,
    2.7938402s c3 put 103000003, 2.897414s c2 lock 102000004, 2.951138s c3 put 103000005,
    4.1791369s c3 lease 103000006, 4.1875036s c2 lease 102000007, 4.28714s c3 get 103000008,
    4.3026912s c2 lease 102000009, 4.5639039s c2 get 102000010, 4.5642406s c3 lock 103000011,
    4.7271076s c2 put 102000012, 4.759384s c3 get 103000013, 4.8704858s c3 lease 103000014,
    4.9584553s c3 lock 103000015, 4.9841384s c2 get 102000016, 5.0112443s c3 get 103000017
faults:
  - { kind: partition, start: 2.463054s, end: 6.7164684s, side: [n1], other: [n3, n2], oneWay: false }
  - { kind: crash, start: 4.9111485s, end: 4.9611485s, nodes: [n3, n2] }
latency: 1ms..10ms
for: 12s
seed: 1
expect: broken
