summary: A primary that is cut off confirms a write alone, and takes it back when it returns
system: mongodb
options:
  w: "1"
  script: 4s c1 add, 6.2s c1 add, 14s c1 add
faults:
  - { kind: partition, start: 6s, end: 13s, side: [leader], other: [others] }
for: 17s
expect: broken
