# One node is cut off from the others, and nothing restarts.
faults:
  - {kind: partition, start: 5s, end: 12s, side: [n3], other: [n1, n2]}
