summary: Without any fault, two transactions read the same list, and both append to it
# shows: lost-update
system: galera
options:
  check: snapshot-isolation
  script: 10s c1 append, 10.005s c2 append, 11s c3 append
faults: none
seed: 1
expect: broken
