summary: A new server does not sync its file of feature flags, so after a power loss it cannot start
system: rabbitmq
options:
  script: 12s c1 add
faults:
  - { kind: power-loss, start: 15s, end: 16s, nodes: [n1, n2, n3], keeps: nothing }
for: 30s
expect: undecided
