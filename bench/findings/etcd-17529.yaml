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
    2.1640729s c3 put 303000000, 2.1669057s c3 watch 303000001, 2.1693786s c3 role 303000002,
    2.1759123s c3 role 303000003, 2.1840947s c3 watch 303000004, 3.2252392s c3 put 303000005,
    3.2273795s c3 txn 303000006, 3.2319337s c3 put 303000007, 3.233829s c3 put 303000008,
    3.2359156s c3 role 303000009, 3.2478008s c3 put 303000010, 3.2517113s c3 watch 303000011,
    3.253304s c3 watch 303000012, 3.2558418s c3 txn 303000013, 3.2591479s c3 txn 303000014,
    5.6361753s c3 txn 303000015, 5.6391459s c3 compact 303000016, 5.7621284s c3 txn 303000017,
    5.7656575s c3 txn 303000018, 5.7679406s c3 get 303000019, 5.7702729s c3 role 303000020,
    5.7802793s c3 put 303000021, 5.782859s c3 role 303000022, 5.7911092s c3 put 303000023,
    7.1124195s c3 txn 303000024, 7.2583484s c3 txn 303000025, 7.2774212s c3 watch 303000026,
    7.2795358s c3 txn 303000027, 7.2854598s c3 watch 303000028, 7.2876494s c3 role 303000029
faults: none
for: 9.4s
seed: 3
expect: broken
