summary: A server answers reads alone, so they can be older than what another client has written
# shows: ^linearizable: .* returned .*, but .* had completed
system: zookeeper
options:
  reads: plain
  script: 6s c3 put, 6.1s c1 get, 7.1s c3 put, 7.5s c1 get
faults:
  - { kind: partition, start: 7s, end: 12s, side: [n1, c1], other: [n2, n3, c2, c3] }
seed: 1
expect: broken
