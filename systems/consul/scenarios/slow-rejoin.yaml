summary: A server that is cut off for six seconds is removed, and needs more than 30 s to join again
system: consul
options:
  script: 2s c1 write
faults:
  - { kind: partition, start: 3s, end: 8.5s, side: [n1], other: [n2, n3] }
for: 10s
expect: held
