summary: If the response to a statement is lost, the driver executes it again, and so undoes a later write
# shows: linearizable: .*2000001
system: ../dqlite.yaml
clients: 2
options:
  script: 3s c2 write, 4.3s c2 write, 4.8s c1 read, 5.2s c1 write, 11s c1 read
faults:
  - { kind: partition, start: 4s, end: 6.5s, side: [n1], other: [n2], oneWay: true }
  - { kind: connection-reset, start: 6s, end: 7s, nodes: [n2], idle: true }
for: 14s
expect: broken
