summary: A replica that is cut off answers with old values
# shows: ^linearizable: .* returned .*, but .* had completed
system: postgres
options:
  check: linearizable
  script: 5s c1 write, 7s c1 write, 8s c3 read
faults:
  - { kind: partition, start: 6s, end: 9s, side: [n3, c3], other: [n1, n2, c1, c2] }
for: 12s
seed: 1
expect: broken
