summary: With snapshot.trust.empty, a server that has lost its first snapshot starts from its log
system: zookeeper
options:
  trust-empty: "true"
  script: 6s c1 put, 16s c1 get, 18s c1 get
faults:
  - { kind: power-loss, start: 8s, end: 9s, nodes: [n1, n2, n3], keeps: nothing }
seed: 1
