summary: If the leader crashes while it promotes the second voter, the cluster never elects a leader again
# shows: no longer listens on port 8000
system: ../dqlite.yaml
clients: 1
options:
  script: 2s c1 write, 8s c1 write
faults:
  - { kind: absent, start: 0s, end: 3s, nodes: [n3] }
  # The first entry adds n3 as a spare, and the second makes it a voter.
  - { kind: crash, start: 3s, end: 7s, nodes: [n1], when: { sync: "open-*", node: n1, count: 2 }, lasts: 100ms }
for: 9s
expect: broken
