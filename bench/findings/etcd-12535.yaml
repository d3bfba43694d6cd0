summary: Published bug 12535 of etcd, as a plain search found it and shrink left it
system: etcd
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: leases
  commit-interval: 2s
  operations: lock
  script: >-
    0.0061173s c3 lease 703000000, 1.2964552s c3 lease 703000001, 2.3603914s c3 lease 703000002,
    3.6244395s c3 lease 703000003, 4.6960512s c3 lease 703000004
faults:
  - { kind: crash, start: 2.1744126s, end: 6.7020575s, nodes: [n3] }
  - { kind: crash, start: 4.8504732s, end: 4.9004732s, nodes: [n1, n2] }
latency: 1ms..10ms
for: 12s
seed: 7
expect: broken
