summary: A new server does not sync the file with its id, so it cannot start after a power loss
# shows: Failed to setup node ID
system: consul
options:
  script: 5s c1 write
faults:
  - { kind: power-loss, start: 7s, end: 8s, nodes: [n1], keeps: metadata }
for: 12s
expect: broken
