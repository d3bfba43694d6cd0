summary: Published bug 15271 of etcd, as a plain search found it and shrink left it
system: etcd
options:
  program: /usr/bin/etcd
  client: key-space
  commit-interval: 5ms
  keys: 1
  operations: delete,txn,past,watch,progress,compact,role,auth
  pre-vote: "true"
  snapshot-count: 5
  threads: 4
  watches: 5
faults:
  - { kind: partition, start: 2.0665552s, end: 6.3499922s, side: [n2], other: [n1, n3], oneWay: false }
  - { kind: crash, start: 6.2739048s, end: 6.3239048s, nodes: [n1, n3] }
  - { kind: partition, start: 8.9599947s, end: 13.1741014s, side: [n1], other: [n2, n3], oneWay: false }
  - { kind: crash, start: 11.5677312s, end: 11.6177312s, nodes: [n2, n3] }
for: 18s
seed: 38
expect: broken
