summary: Published bug g2-item of PostgreSQL, as a plain search found it and shrink left it
system: postgres
nodes: 1
options:
  program: /opt/faultline-bugs/postgresql-12.3/bin/postgres
  check: serializable
  operations: upsert,savepoint,lock,prepare,index
  pause: 80
  scan: bitmap
  sessions: 4
  think: 200
faults: none
latency: 10ms..20ms
for: 70s
seed: 9
expect: broken
