summary: A new node does not sync its key, so it cannot start after a power loss
# shows: garage on n1 died of SIGABRT
system: ../garage.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 2s, end: 3s, nodes: [n1], keeps: nothing }
for: 5s
expect: broken
