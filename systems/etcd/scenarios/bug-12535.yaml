summary: After a restart etcd 3.4.3 forgets leases with negative ids, and their keys stay for ever (etcd issue 12535)
# shows: (outlived its|cannot be renewed.*) "?lease -|different revisions
system: etcd
nodes: 1
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: leases
  script: 2s c1 lease, 2s c1 lease, 2s c2 lease, 2s c2 lease
  snapshot-count: 5
faults:
  - { kind: crash, start: 2.5s, end: 3s, nodes: [n1] }
for: 12s
expect: broken
