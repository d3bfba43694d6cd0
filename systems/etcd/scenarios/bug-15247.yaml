summary: A leader of etcd 3.4.23 whose disk stalls ends leases that another leader has renewed (etcd issue 15247)
# shows: before its time is over|revoked lease was renewed
system: etcd
options:
  client: leases
  script: 3s c1 lease, 3s c2 lease, 3s c3 lease, 3.6s c1 put
faults:
  - { kind: slow-disk, start: 3.5s, end: 10s, nodes: [n1], stalls: true }
for: 16s
seed: 1
expect: broken
