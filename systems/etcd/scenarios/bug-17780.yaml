summary: etcd 3.4.23 crashes in a compaction, and returns with an earlier revision (etcd issue 17780)
# shows: revision has gone back|different revisions
system: etcd
nodes: 1
options:
  client: key-space
  script: 2s c1 put, 2s c1 delete, 3s c1 compact, 6s c1 get
  keys: 1
  compaction-batch: 1
faults:
  - { kind: crash, start: 3.027s, end: 3.5s, nodes: [n1] }
for: 10s
expect: broken
