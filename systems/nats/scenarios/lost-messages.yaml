summary: Servers acknowledge messages that they sync within two minutes, so a power loss of all of them takes some back
# shows: was added but is missing
system: nats
options:
  script: 8s c1 add, 44s c1 add, 44.5s c1 add
faults:
  - { kind: power-loss, start: 45s, end: 46s, nodes: [n1, n2, n3], keeps: nothing }
seed: 4
expect: broken
for: 90s
