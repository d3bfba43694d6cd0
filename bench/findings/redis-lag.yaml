summary: Published bug lag of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    0s c3 hash 203000000, 0.4s c3 block 203000001, 0.4s c3 stream 203000002,
    0.8s c3 stream 203000003, 1.3s c3 list 203000004, 1.7s c3 hash 203000005,
    1.7s c3 stream 203000006
faults: none
latency: 900us
for: 2.1s
seed: 2
expect: broken
