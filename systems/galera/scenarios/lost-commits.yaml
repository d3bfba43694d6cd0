summary: Servers that write their log once a second lose commits when all of them crash
# shows: was added but is missing
system: galera
options:
  flush: "0"
  script: 12s c1 add, 12.1s c2 add, 12.2s c3 add
faults:
  - { kind: crash, start: 12.25s, end: 13s, nodes: [n1, n2, n3] }
seed: 1
expect: broken
