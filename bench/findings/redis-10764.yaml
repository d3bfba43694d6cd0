summary: Published bug 10764 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    0s c2 string 1702000000, 0s c2 stream 1702000001, 0s c2 stream 1702000002,
    0s c2 string 1702000003, 0s c2 hash 1702000004, 0s c2 block 1702000005
faults: none
latency: 900us
for: 1.9s
seed: 17
expect: broken
