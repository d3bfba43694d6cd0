summary: A new database does not sync its file VERSION, so it cannot start after a power loss
# shows: Version file is corrupted
system: ../meilisearch.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 2s, end: 3s, nodes: [n1], keeps: nothing }
for: 5s
expect: broken
