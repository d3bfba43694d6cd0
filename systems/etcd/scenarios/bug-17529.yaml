summary: A watch of etcd 3.4.23 skips compacted revisions silently if its stream is full (etcd issue 17529)
# shows: missed several revisions
system: etcd
nodes: 1
options:
  client: key-space
  operations: watch,compact
  script: 2s c1 put, 2s c1 put, 2s c1 put, 2s c1 compact, 2.5s c1 watch, 3s c1 put
  watches: 200
faults: none
for: 6s
seed: 24
expect: broken
