summary: A full disk leaves an empty transaction log, and the server cannot start when there is space again
# shows: EOFException|Unable to load database
system: zookeeper
options:
  script: 4s c2 put, 14s c2 get
faults:
  - { kind: disk-full, start: 0s, end: 8s, nodes: [n1], oneCall: true, when: { write: "log.1*" } }
  # Without this restart, the server tries to read the log without a pause, and the run takes very long.
  - { kind: crash, start: 0s, end: 12s, nodes: [n1], when: { prints: Unable to load database }, lasts: 5s }
for: 18s
seed: 1
expect: broken
