summary: Published bug 18810 of etcd, as a plain search found it and shrink left it
system: etcd
clients: 1
options:
  program: /usr/bin/etcd
  client: key-space
  operations: defragment
  watches: 5
  script: >-
    2.2s c1 defragment 301000000, 2.3s c1 defragment 301000001
faults:
  - { kind: io-error, start: 2.4s, end: 2.5s, oneCall: true, nodes: [n2],
      when: { event: sync, type: "data/member/snap/db.tmp.*" }, lasts: 100ms, aim: event }
for: 3.1s
seed: 3
expect: broken
