summary: Published bug 17529 of etcd, as a plain search found it and shrink left it
system: etcd
nodes: 1
options:
  program: /usr/bin/etcd
  client: key-space
  commit-interval: 5ms
  operations: role
  snapshot-count: 5
  watches: 200
  script: >-
    2.1640729s c3 put, 2.1669057s c3 watch, 2.1693786s c3 role, 2.1759123s c3 role, 2.1840947s c3 watch,
    3.2252392s c3 put, 3.2273795s c3 txn, 3.2319337s c3 put, 3.233829s c3 put, 3.2359156s c3 role, 3.2478008s c3 put,
    3.2517113s c3 watch, 3.253304s c3 watch, 3.2558418s c3 txn, 3.2591479s c3 txn, 5.6361753s c3 txn,
    5.6391459s c3 compact, 5.7621284s c3 txn, 5.7656575s c3 txn, 5.7679406s c3 get, 5.7702729s c3 role,
    5.7802793s c3 put, 5.782859s c3 role, 5.7911092s c3 put, 7.1124195s c3 txn, 7.2583484s c3 txn, 7.2774212s c3 watch,
    7.2795358s c3 txn, 7.2854598s c3 watch, 7.2876494s c3 role
faults: none
for: 9.4s
seed: 332029332
expect: broken
