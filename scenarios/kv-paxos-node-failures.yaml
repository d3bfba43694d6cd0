summary: >-
  Each of five nodes fails in another way, one after the other. A majority always works, so the store
  keeps responding.
expect: held
system: kv-paxos
for: 70s
faults:
  - { kind: memory-pressure, start: 1s, end: 10s, nodes: [n1], headroom: 0 }
  - { kind: power-loss, start: 15s, end: 20s, nodes: [n2] }
  - { kind: crash, start: 25s, end: 30s, nodes: [n3] }
  - { kind: disk-full, start: 35s, end: 40s, nodes: [n4] }
  - { kind: disk-loss, start: 45s, end: 50s, nodes: [n5] }
