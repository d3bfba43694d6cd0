summary: After a full disk has made a defragmentation fail, etcd 3.4.23 panics at a nil pointer (etcd issue 18810)
# shows: nil pointer
system: etcd
nodes: 1
options:
  client: key-space
  script: 2s c1 put, 3s c1 defragment, 5s c1 put
faults:
  - { kind: disk-full, start: 2.9s, end: 4s, nodes: [n1] }
for: 10s
expect: broken
