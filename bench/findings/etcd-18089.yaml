summary: Published bug 18089 of etcd, as a plain search found it and shrink left it
system: etcd
nodes: 5
options:
  program: /usr/bin/etcd
  burst: 10
  client: key-space
  commit-interval: 2s
  compaction-batch: 10
  keys: 20
  operations: delete,txn,watch,compact,defragment,auth,member
  snapshot-count: 5
  threads: 4
  watches: 10
faults:
  - { kind: crash, start: 2.479851s, end: 6.2152343s, nodes: [n3] }
for: 18s
seed: 1
expect: broken
