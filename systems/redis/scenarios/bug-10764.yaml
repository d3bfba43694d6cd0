summary: In Redis 7.0.0 BZMPOP takes its other arguments for keys, and pops from them (Redis pull request 10764)
# shows: another key than it named.*bzmpop
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  script: 1s c1 block, 1s c1 block
faults: none
for: 15s
seed: 8
expect: broken
