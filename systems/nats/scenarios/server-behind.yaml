summary: A server that is still cut off when its client begins to read knows only a part of the stream, which is no loss
system: nats
options:
  script: 24s c1 add, 25s c2 add
faults:
  - { kind: partition, start: 9s, end: 41s, side: [n3, c3], other: [n1, n2, c1, c2] }
seed: 1
