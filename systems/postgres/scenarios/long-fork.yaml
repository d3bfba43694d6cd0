summary: Without any fault, the primary and a replica show two transactions in different orders
# shows: G-nonadjacent
system: postgres
options:
  check: snapshot-isolation
  script: 30s c1 write, 30.02s c2 write, 30.03s c1 read, 30.03s c3 read
faults: none
latency: 20ms
seed: 1
expect: broken
