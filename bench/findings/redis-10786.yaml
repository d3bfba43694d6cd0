summary: Published bug 10786 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
clients: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: snapshot
  persistence: snapshots
  save-changes: 1
  script: >-
    1.9s c1 add 1000000, 2.3s c1 add 1000001, 2.4s c1 add 1000002
faults:
  - { kind: disk-full, start: 2s, end: 2.1s, free: 0, oneCall: true, nodes: [n1],
      when: { event: rename, type: dump.rdb }, lasts: 100ms }
latency: 900us
for: 2.8s
expect: broken
