summary: In etcd 3.4.23 a watch from the compacted revision misses the deletion in it (etcd issue 18089)
# shows: missed one revision
system: etcd
nodes: 1
options:
  client: key-space
  operations: delete,watch,compact
  script: 2s c1 put, 2s c1 delete, 2s c1 compact, 2.5s c1 put, 2.5s c1 watch
  keys: 1
  watches: 10
faults: none
for: 6s
expect: broken
