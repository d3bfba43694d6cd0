summary: Published bug 11004 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
clients: 2
options:
  program: /opt/faultline-bugs/redis-server-7.0.4/bin/redis-server
  check: set-elements
  operations: snapshot
  persistence: everysec
  save-delay: 5000000
  script: >-
    0.1217426s c2 add, 0.2347903s c1 multi, 0.664201s c1 add, 0.7284011s c1 snapshot, 15.2464412s c1 multi,
    15.3095562s c2 snapshot, 15.5508391s c1 add, 15.6072609s c2 snapshot, 15.7550576s c1 multi, 15.9107061s c2 rewrite,
    20.400893s c2 add, 20.4490923s c1 add
faults:
  - { kind: power-loss, start: 24.8335981s, end: 25.86421s, atWrite: false, nodes: [n1] }
for: 60s
seed: 585913654
expect: broken
