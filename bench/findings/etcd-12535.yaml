summary: Published bug 12535 of etcd, as a plain search found it and shrink left it
system: etcd
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: leases
  commit-interval: 2s
  operations: lock
  script: 0.0061173s c3 lease, 1.2964552s c3 lease, 2.3603914s c3 lease, 3.6244395s c3 lease, 4.6960512s c3 lease
faults:
  - { kind: crash, start: 2.1744126s, end: 6.7020575s, nodes: [n3] }
  - { kind: crash, start: 4.8504732s, end: 4.9004732s, nodes: [n1, n2] }
latency: 1ms..10ms
for: 12s
seed: 823492613
expect: broken
