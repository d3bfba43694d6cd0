# One node stands still for a while, and nothing restarts.
faults:
  - {kind: pause, start: 8s, end: 14s, nodes: [n1]}
