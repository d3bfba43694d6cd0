summary: After a crash NATS 2.9.10 stores a message again if it has refused another before (NATS pull request 4777)
# shows: but has confirmed it at
system: nats
options:
  script: 4s c1 repeat, 4.5s c1 add
faults:
  - { kind: crash, start: 5s, end: 5.5s, nodes: [n1, n2, n3] }
for: 30s
expect: broken
