summary: A single etcd 3.4.3 confirms a put before its log is synced, and a power loss takes it (etcd issue 14370)
# shows: revision has gone back|role .* is lost|^linearizable
system: etcd
nodes: 1
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: key-space
  script: 3s c1 put, 5s c1 get, 5s c1 get
faults:
  - { kind: slow-disk, start: 2.5s, end: 3.3s, nodes: [n1], extra: 500ms }
  - { kind: power-loss, start: 3.25s, end: 3.3s, nodes: [n1], keeps: nothing }
for: 10s
expect: broken
