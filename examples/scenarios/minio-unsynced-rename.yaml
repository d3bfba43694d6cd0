summary: The rename that publishes an object is not synced, so a power loss takes the object
# shows: was added but is missing
system: ../minio.yaml
options:
  script: 1s c1 add, 2.5s c1 add
faults:
  - { kind: power-loss, start: 2.7s, end: 3.5s, nodes: [n1], keeps: nothing }
for: 6s
expect: broken
