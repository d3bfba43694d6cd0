summary: A new follower does not sync its first snapshot, so after a power loss it refuses to start
# shows: exit code 1|No snapshot found
system: zookeeper
options:
  script: 6s c1 put, 16s c1 get
faults:
  - { kind: power-loss, start: 8s, end: 9s, nodes: [n1, n2, n3], keeps: nothing }
seed: 1
expect: broken
