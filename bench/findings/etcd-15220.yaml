summary: Published bug 15220 of etcd, as a plain search found it and shrink left it
system: etcd
nodes: 1
options:
  program: /usr/bin/etcd
  client: key-space
  operations: progress
  threads: 4
  watches: 5
  script: >-
    0.7s c1 txn 1101000000, 0.7s c1 watch 1101000001
faults: none
latency: 900us
for: 1.2s
seed: 11
expect: broken
