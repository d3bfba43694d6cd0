summary: A leader of etcd 3.4.23 that has stepped down says that a lease lives for centuries (etcd pull request 17642)
# shows: far more time left
system: etcd
options:
  client: leases
  script: 5s c1 lease, 5s c2 lease, 5s c3 lease
faults:
  - { kind: partition, start: 2.9s, end: 7s, side: [n2], other: [n1, n3] }
for: 14s
seed: 9
expect: broken
