summary: A new member of etcd 3.5 loses the error of a failed sync, goes on without a log, and panics at a nil pointer
# shows: nil pointer
system: etcd
nodes: 1
options:
  program: /opt/faultline-bugs/etcd-3.5.16/usr/bin/etcd
  script: 0s c1 put
faults:
  - { kind: io-error, start: 0s, end: 3s, nodes: [n1], oneCall: true, when: { sync: data/member } }
for: 6s
expect: broken
