summary: After these power losses the servers wait for an operator. The script that acts as one starts the cluster again, with all commits
system: galera
options:
  script: 8s c1 add, 8s c2 add, 12s c3 add
faults:
  - { kind: power-loss, start: 10s, end: 13.2s, nodes: [n1] }
  - { kind: power-loss, start: 13.2s, end: 15.4s, nodes: [n2] }
  - { kind: power-loss, start: 24.2s, end: 27s, nodes: [n2] }
seed: 22
