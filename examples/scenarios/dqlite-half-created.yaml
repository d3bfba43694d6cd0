summary: A new node that crashes between the creation of its two YAML files cannot start again
# shows: inconsistent info.yaml and cluster.yaml
system: ../dqlite.yaml
clients: 1
options:
  script: 2s c1 write, 8s c1 write
faults:
  - { kind: absent, start: 0s, end: 3s, nodes: [n3] }
  - { kind: crash, start: 3s, end: 7s, nodes: [n3], when: { rename: cluster.yaml }, lasts: 100ms }
for: 9s
expect: broken
