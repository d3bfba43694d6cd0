summary: Published bug 10764 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: 0s c2 string, 0s c2 stream, 0s c2 stream, 0s c2 string, 0s c2 hash, 0s c2 block
faults: none
latency: 900us
for: 1.9s
seed: 3
expect: broken
