# A change is committed when a majority has it in its Raft log: https://canonical.com/dqlite/docs
# The demo exits if its database is busy at its start, so it gets a restart policy.
nodes:
  - command: dqlite-demo --api 0.0.0.0:8000 --db {address}:9000 --dir data
    restart: on-failure
  - count: 2
    command: dqlite-demo --api 0.0.0.0:8000 --db {address}:9000 --dir data --join n1:9000
    after: [n1]
    restart: on-failure
clients:
  count: 3
  write: PUT http://{node}:8000/x {value}
  read: GET http://{node}:8000/x
# A node opens this port only when it has joined.
finally: curl -sS --fail-early --retry 30 --retry-delay 1 --retry-connrefused n2:8000/x n3:8000/x
faults: crash,power-loss,partition,pause,clock-jump
for: 30s
