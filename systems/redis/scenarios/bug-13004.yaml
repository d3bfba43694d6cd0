summary: In Redis 7.2.0 a timeout starts again when another consumer gets an entry (Redis pull request 13004)
# shows: after its timeout.*xreadgroup
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.2.0/bin/redis-server
  check: set-elements
  script: 1s c1 block, 1s c1 block, 1s c1 block, 1s c1 block, 1s c1 block, 1s c1 block, 1s c1 block
faults: none
for: 15s
seed: 11
expect: broken
