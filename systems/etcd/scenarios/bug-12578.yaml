summary: etcd 3.4.23 crashes just after it has created its log, and then never knows its members (etcd issue 12578)
# shows: still waits
system: etcd
nodes: 1
options:
  client: key-space
  script: 3s c1 put
faults:
  - { kind: crash, start: 0s, end: 3s, nodes: [n1], when: { sync: data/member }, lasts: 100ms }
for: 10s
expect: broken
