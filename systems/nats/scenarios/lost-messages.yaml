summary: Servers acknowledge messages that they sync within two minutes, so a power loss of all of them takes some back
system: nats
options:
  script: 8s c1 add, 9s c1 add, 9.5s c1 add
faults:
  - { kind: power-loss, start: 10s, end: 11s, nodes: [n1, n2, n3], keeps: nothing }
seed: 4
expect: broken
