summary: Published bug 14370 of etcd, as a plain search found it and shrink left it
system: etcd
nodes: 1
clients: 2
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: key-space
  operations: role
  script: >-
    1.4s c2 put 2000000
faults:
  - { kind: slow-disk, start: 1.4s, end: 2.2s, extra: 0s, stalls: true, nodes: [n1] }
  - { kind: power-loss, start: 2.2s, end: 2.2166667s, atWrite: false, nodes: [n1] }
latency: 900us
for: 3.6s
seed: 552743649
expect: broken
