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
    0.1217426s c2 add 2000000, 0.2347903s c1 multi 1000001, 0.664201s c1 add 1000002,
    0.7284011s c1 snapshot 1000003, 15.2464412s c1 multi 1000004, 15.3095562s c2 snapshot 2000005,
    15.5508391s c1 add 1000006, 15.6072609s c2 snapshot 2000007, 15.7550576s c1 multi 1000008,
    15.9107061s c2 rewrite 2000009, 20.400893s c2 add 2000010, 20.4490923s c1 add 1000011
faults:
  - { kind: power-loss, start: 24.8335981s, end: 25.86421s, atWrite: false, nodes: [n1] }
for: 60s
seed: 585913654
expect: broken
