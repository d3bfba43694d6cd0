summary: A primary that is cut off confirms a write alone, and takes it back when it returns
# shows: was added but is missing
system: mongodb
options:
  w: "1"
  script: 8s c1 add, 9.2s c1 add, 17s c1 add
faults:
  - { kind: partition, start: 9s, end: 16s, side: [leader], other: [others] }
for: 22s
expect: broken
