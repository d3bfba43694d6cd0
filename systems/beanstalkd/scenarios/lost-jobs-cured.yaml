summary: A server that syncs each job before its answer loses none
system: beanstalkd
options:
  sync: "0"
  script: 1s c1 add, 1.01s c2 add, 1.02s c3 add
faults:
  - { kind: power-loss, start: 5s, end: 6s, nodes: [n1], keeps: nothing }
seed: 1
