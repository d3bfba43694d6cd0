summary: Published bug 11688 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    0s c1 hash 1701000000, 0s c1 block 1701000001
faults: none
latency: 900us
for: 1.4s
seed: 17
expect: broken
