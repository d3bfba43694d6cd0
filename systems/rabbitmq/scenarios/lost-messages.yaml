summary: Both sides of a partition confirm messages of a mirrored queue, and those of one side are lost when it heals
# shows: was added but is missing
system: rabbitmq
options:
  queue: mirrored
  partitions: autoheal
  script: 24s c3 add, 36s c3 add, 36s c1 add
faults:
  - { kind: partition, start: 25s, end: 38s, side: [n3, c3], other: [n1, n2, c1, c2] }
seed: 1
expect: broken
