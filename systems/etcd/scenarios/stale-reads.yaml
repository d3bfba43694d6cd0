summary: A server that is cut off answers serializable reads with old values, as etcd's documents say
# shows: ^linearizable: .* returned .*, but .* had completed
system: etcd
options:
  client: serializable-reads
  script: 4s c1 put, 9s c1 put, 10s c3 get
faults:
  - { kind: partition, start: 5s, end: 13s, side: [n3, c3], other: [n1, n2, c1, c2] }
seed: 1
expect: broken
