summary: A server that is cut off answers a stale read with an old value
# shows: ^linearizable: .* returned .*, but .* had completed
system: consul
options:
  reads: stale
  script: 5s c1 write, 14s c1 write, 16s c3 read
faults:
  - { kind: partition, start: 7s, end: 17s, side: [n3], other: [n1, n2] }
for: 20s
expect: broken
