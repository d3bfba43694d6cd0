summary: A primary that is cut off acknowledges writes that no replica has, and loses them in the failover
# shows: was added but is missing
system: postgres
options:
  synchronous-commit: local
  script: 5s c1 add, 7s c1 add
faults:
  - { kind: partition, start: 6s, end: 16s, side: [n1, c1], other: [n2, n3, c2, c3] }
seed: 1
expect: broken
