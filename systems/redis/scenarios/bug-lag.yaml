summary: Redis 7.0.0 reports a wrong lag of a group once entries are gone (Redis pull requests 13338 and 13473)
# shows: the lag of a group
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  script: 1s c1 stream, 1s c1 stream, 1s c1 stream, 1s c1 stream, 1s c1 stream, 1s c1 stream, 1s c1 stream
faults: none
for: 15s
seed: 7
expect: broken
