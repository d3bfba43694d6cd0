summary: Published bug 12898 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    0.2s c3 sorted-set 603000000, 2s c3 string 603000001, 2s c3 stream 603000002
faults:
  - { kind: power-loss, start: 4.9s, end: 4.9166667s, atWrite: false, nodes: [n1] }
latency: 5.5ms
for: 8.1s
seed: 6
expect: broken
