summary: Published bug lag of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: 0s c3 hash, 0.4s c3 block, 0.4s c3 stream, 0.8s c3 stream, 1.3s c3 list, 1.7s c3 hash, 1.7s c3 stream
faults: none
latency: 900us
for: 2.1s
seed: 10097401
expect: broken
