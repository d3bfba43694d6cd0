summary: A leader goes on although it could not store its accepted epoch, and then refuses to start again
# shows: exit code 1|accepted epoch
system: zookeeper
options:
  script: 4s c1 put, 24s c1 get
faults:
  - { kind: crash, start: 6s, end: 7s, nodes: [n1, n2, n3] }
  - { kind: io-error, start: 6s, end: 10s, nodes: [n3] }
  - { kind: crash, start: 18s, end: 19s, nodes: [n3] }
seed: 1
expect: broken
