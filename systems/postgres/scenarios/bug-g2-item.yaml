summary: Serializable transactions of PostgreSQL 12.3 have a cycle, as Jepsen found (commit 5940ffb221)
# shows: ^serializable
system: postgres
nodes: 1
options:
  program: /opt/faultline-bugs/postgresql-12.3/bin/postgres
  check: serializable
  operations: upsert
  sessions: 4
  pause: 80
faults: none
expect: broken
