summary: Redis 7.0.0 aborts in ZRANGESTORE if sorted sets are never packed (Redis pull request 10767)
# shows: SIGABRT
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  packed: 0
  script: 1s c1 sorted-set, 1s c1 sorted-set
faults: none
for: 15s
expect: broken
