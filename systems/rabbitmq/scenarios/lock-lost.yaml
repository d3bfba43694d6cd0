summary: A queue gives the message of a client that it has lost to another one, so that both hold the lock
# shows: acquired the lock .* held it
system: rabbitmq
options:
  check: linearizable
  script: 24s c3 acquire, 37s c1 acquire, 38s c1 release, 39s c3 release
faults:
  - { kind: partition, start: 25s, end: 40s, side: [n3, c3], other: [n1, n2, c1, c2] }
for: 40s
seed: 1
expect: broken
