summary: With --aof-commit-wait nothing is synced, so a power loss takes an acknowledged write
# shows: was added but is missing
system: ../garnet.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 3s, end: 4s, nodes: [n1], keeps: nothing }
for: 6s
expect: broken
