summary: A leader that restarts when another server returns is right to step down
system: etcd
options:
  client: leader
  pre-vote: "true"
  script: 4s c1 put, 11.5s c2 get
faults:
  - { kind: partition, start: 5s, end: 9s, side: [n3], other: [n1, n2, c1, c2, c3] }
  - { kind: crash, start: 9.5s, end: 9.51s, nodes: [n1] }
for: 12s
seed: 2
