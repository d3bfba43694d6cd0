summary: Two masters that restart without the third give the cluster a new ID, and masters exit when they meet again
# shows: Split-brain detected
system: ../clusters/seaweedfs.yaml
clients: 1
options:
  script: 20s c1 add
faults:
  - { kind: partition, start: 25s, end: 37s, side: [master3], other: [master1, master2] }
  - { kind: crash, start: 25.5s, end: 26s, nodes: [master1, master2] }
  - { kind: pause, start: 38s, end: 62s, nodes: [master1] }
for: 70s
expect: broken
