summary: >-
  A planted bug changes one line: nodes say that they have accepted a write before it is on their slow disks. Then all
  of them lose power, and acknowledged writes are gone. With --set mistake=none, the same run holds.
expect: broken
system: kv-paxos
nodes: 3
for: 30s
disk: 150ms
options: {mistake: unsynced-accept}
faults:
  - {kind: power-loss, start: 5s, end: 6s, nodes: [n1, n2, n3], keeps: nothing}
