summary: A leader that is cut off when another server returns is right to step down
system: etcd
options:
  client: leader
  pre-vote: "true"
  script: 4s c1 put, 14.5s c2 get
faults:
  - { kind: partition, start: 5s, end: 9s, side: [n3], other: [n1, n2, c1, c2, c3] }
  - { kind: partition, start: 9s, end: 14s, side: [n1], other: [n2, n3] }
for: 15s
seed: 2
