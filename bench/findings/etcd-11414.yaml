summary: Published bug 11414 of etcd, as a plain search found it and shrink left it
system: etcd
clients: 1
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: key-space
  operations: member
  watches: 5
  script: >-
    2.5s c1 auth 1000000
faults: none
latency: 900us
for: 3.5s
seed: 196106839
expect: broken
