summary: Redis 7.0.0 does not log how many entries a group has read (Redis pull request 12898)
# shows: has changed without a command: entries-read
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  script: 1s c1 stream, 1s c1 stream, 1s c1 stream
faults:
  - { kind: crash, start: 2s, end: 2.1s, nodes: [n1] }
for: 15s
seed: 7
expect: broken
