summary: Redis 7.0.4 never syncs the old log when a rewrite begins, so everysec loses old writes (Redis pull request 11004)
# shows: ^set-elements
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.4/bin/redis-server
  check: set-elements
  persistence: everysec
  save-delay: 2000000
  script: 2s c1 multi, 2.1s c1 add, 2.2s c1 rewrite, 6s c1 add
faults:
  - { kind: power-loss, start: 6.5s, end: 7s, nodes: [n1], keeps: nothing }
for: 22s
expect: broken
