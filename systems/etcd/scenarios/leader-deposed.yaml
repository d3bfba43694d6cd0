summary: A server that returns from a partition makes a leader step down that was well all the time
# shows: had to step down
system: etcd
options:
  client: leader
  script: 4s c1 put
faults:
  - { kind: partition, start: 5s, end: 12s, side: [n3, c3], other: [n1, n2, c1, c2] }
for: 20s
seed: 2
expect: broken
