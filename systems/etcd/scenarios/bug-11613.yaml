summary: etcd 3.4.3 crashes in a defragmentation, and the next one brings a deleted role back (etcd pull request 11613)
# shows: deleted role .* has returned
system: etcd
nodes: 1
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: key-space
  script: >-
    2s c1 role, 2s c1 role, 3s c1 defragment, 6s c1 role, 6s c1 role, 6s c1 role, 6s c1 role, 7s c1 defragment, 8s c1 role
faults:
  - { kind: crash, start: 2.9s, end: 4s, nodes: [n1], when: { rename: db.tmp }, lasts: 100ms }
for: 11s
expect: broken
