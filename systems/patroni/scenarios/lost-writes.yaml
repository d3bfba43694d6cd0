summary: A primary that is cut off acknowledges writes until Patroni demotes it, and a replica takes over without them
# shows: was added but is missing
system: patroni
options:
  synchronous: "false"
  script: 12s c1 add, 15.5s c1 add
faults:
  - { kind: partition, start: 15s, end: 30s, side: [n1, c1], other: [n2, n3, c2, c3] }
seed: 1
expect: broken
