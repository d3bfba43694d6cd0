summary: With a majority, a primary that is cut off confirms nothing
system: mongodb
options:
  w: majority
  script: 4s c1 add, 6.2s c1 add, 14s c1 add
faults:
  - { kind: partition, start: 6s, end: 13s, side: [leader], other: [others] }
for: 17s
