summary: Published bug 10737 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
clients: 2
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: snapshot
  persistence: snapshots
  script: >-
    1.5160522s c2 eval, 1.5458818s c2 eval, 1.5860156s c2 add, 1.6995966s c2 eval, 1.804211s c2 add, 2.4315801s c2 add,
    2.4405643s c2 eval, 2.4563111s c2 add, 2.5739917s c2 add, 2.6666292s c2 add, 2.7562109s c2 eval, 2.7830663s c2 add,
    2.8354915s c2 add, 2.9472371s c2 eval, 2.9999967s c2 eval, 3.0904427s c2 snapshot, 3.1530367s c2 snapshot,
    3.2152149s c2 eval, 3.2907922s c2 eval, 3.3901948s c2 add, 3.4166945s c2 add, 3.4936839s c2 add, 3.5920649s c2 add,
    3.6341942s c2 eval, 3.6454079s c2 eval, 3.7089892s c2 add, 3.7163503s c2 add, 3.8371618s c2 add,
    3.8808448s c2 snapshot, 3.9839567s c2 eval, 4.0905265s c2 eval, 4.1243317s c2 add, 4.1368923s c2 add,
    4.1811635s c2 add, 4.1892358s c2 add, 4.2663619s c2 add, 4.3193267s c2 add, 4.3860674s c2 add, 4.506526s c2 add,
    4.6015939s c2 snapshot, 4.6608999s c2 add, 4.7572277s c2 eval, 4.8636413s c2 add, 4.8767942s c2 add,
    4.9417205s c2 add, 4.9558092s c2 add, 5.0408524s c2 add, 5.1506584s c2 add
faults:
  - { kind: power-loss, start: 5.0181535s, end: 6.3333334s, atWrite: false, nodes: [n1],
      when: { event: sync, type: "temp-*.rdb", count: 2 }, lasts: 338ms, aim: event }
for: 8.1s
seed: 2
expect: broken
