summary: With fsync=true the index is not synced, so a power loss takes an upload
# shows: was added but is missing
system: ../seaweedfs.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 2s, end: 3s, nodes: [n1], keeps: nothing }
for: 5s
expect: broken
