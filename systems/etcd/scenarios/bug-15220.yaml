summary: etcd 3.4.23 tells a watch of progress, and then sends it an older event (etcd issue 15220)
# shows: after a notice of progress
system: etcd
nodes: 1
options:
  client: key-space
  script: 2s c1 put, 2s c1 put, 2s c1 put, 2s c1 watch, 2s c1 watch
  watches: 5
faults: none
for: 6s
expect: broken
