# One node crashes while it has the only copy of its newest numbers.
faults:
  - {kind: partition, start: 4s, end: 17s, side: [n3], other: [n1, n2]}
  - {kind: crash, start: 14s, end: 15s, nodes: [n3]}
