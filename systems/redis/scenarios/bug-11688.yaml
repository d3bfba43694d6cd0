summary: In Redis 7.0.4 a command with a timeout of 1 ms waits for ever (Redis pull request 11688)
# shows: after its timeout.* 0\.001
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.4/bin/redis-server
  check: set-elements
  script: 1s c1 block, 1s c1 block
faults: none
for: 15s
seed: 4
expect: broken
