summary: A master that is cut off acknowledges writes that are lost when it returns, as Redis's documents say
# shows: was added but is missing
system: redis
options:
  check: set-elements
  script: 4s c1 add, 13s c1 add
faults:
  - { kind: partition, start: 12s, end: 20s, side: [n1, c1], other: [n2, n3, c2, c3] }
seed: 1
expect: broken
