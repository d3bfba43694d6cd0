summary: >-
  During a partition, n1 pays n2 on the smaller side, and spends the same coin on the larger one. n2 sees six
  confirmations. When the partition heals, its branch is abandoned, and the payment cannot be mined again.
expect: broken
system: bitcoin
for: 16h
faults:
  - kind: partition
    start: 2h
    end: 10h
    side: [n1, n2, n3]
    other: [n4, n5, n6, n7, n8, n9, n10]
options:
  attack: both-sides
  attack-at: 7201
