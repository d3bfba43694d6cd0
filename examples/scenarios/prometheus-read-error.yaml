summary: A read error during a start makes the server delete its write-ahead log
# shows: was added but is missing
system: ../prometheus.yaml
options:
  script: 1s c1 add
faults:
  - { kind: crash, start: 2s, end: 3s, nodes: [n1] }
  - { kind: io-error, start: 2.5s, end: 12s, nodes: [n1], chance: 100%, operations: [read] }
for: 14s
expect: broken
