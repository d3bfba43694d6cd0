summary: Jobs that follow a sync within 50 ms stay unsynced until the next write, and a power loss takes them back
# shows: was added but is missing
system: beanstalkd
options:
  sync: "50"
  script: 1s c1 add, 1.01s c2 add, 1.02s c3 add
faults:
  - { kind: power-loss, start: 5s, end: 6s, nodes: [n1], keeps: nothing }
seed: 1
expect: broken
