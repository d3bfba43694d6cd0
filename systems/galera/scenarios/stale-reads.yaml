summary: A server with a slow disk answers a read before it has applied a commit of another server
# shows: ^linearizable: .* returned .*, but .* had completed
system: galera
options:
  check: linearizable
  script: 11s c1 write, 11.02s c1 write, 11.04s c2 read
faults:
  - { kind: slow-disk, start: 10s, end: 12s, nodes: [n2], extra: 100ms }
seed: 1
expect: broken
