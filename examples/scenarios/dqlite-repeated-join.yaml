summary: A node that crashes after the leader has added it tries to join again forever, and never becomes ready
# shows: n3:8000 refuses the connection
system: ../dqlite.yaml
clients: 1
options:
  script: 2s c1 write, 8s c1 write
faults:
  - { kind: absent, start: 0s, end: 3s, nodes: [n3] }
  # The leader logs the entry that adds n3.
  - { kind: crash, start: 3s, end: 7s, nodes: [n3], when: { sync: "open-*", node: n1 }, lasts: 100ms }
for: 9s
expect: broken
