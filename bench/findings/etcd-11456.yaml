summary: Published bug 11456 of etcd, as a plain search found it and shrink left it
system: etcd
nodes: 1
clients: 1
options:
  program: /usr/bin/etcd
  client: leases
  operations: lock
  script: >-
    1s c1 lock 401000000, 1.2s c1 lock 401000001
faults: none
latency: 900us
for: 6.1s
seed: 4
expect: broken
