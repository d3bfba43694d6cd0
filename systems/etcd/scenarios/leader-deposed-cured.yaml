summary: With pre-vote, a server that returns does not disturb the leader
system: etcd
options:
  client: leader
  pre-vote: "true"
  script: 4s c1 put, 14.5s c2 get
faults:
  - { kind: partition, start: 5s, end: 12s, side: [n3, c3], other: [n1, n2, c1, c2] }
for: 20s
seed: 1
