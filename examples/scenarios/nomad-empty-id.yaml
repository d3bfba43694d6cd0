summary: A new server does not sync the file with its id, so it cannot start after a power loss
# shows: (?i)node.?id|uuid
system: ../nomad.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 2s, end: 3s, nodes: [n1], keeps: nothing }
for: 5s
expect: broken
