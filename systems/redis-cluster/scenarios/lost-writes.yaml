summary: A master that is cut off acknowledges writes until the node timeout, and its replica takes over without them
# shows: was added but is missing
system: redis-cluster
options:
  check: set-elements
  script: 4s c1 add, 6s c1 add
faults:
  - { kind: partition, start: 5s, end: 15s, side: [n1, c1], other: [n2, n3, n4, n5, n6, c2, c3] }
seed: 1
expect: broken
