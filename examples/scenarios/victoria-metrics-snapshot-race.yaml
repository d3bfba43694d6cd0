summary: The server panics if all snapshots are deleted while it creates one
# shows: panic
system: ../victoria-metrics.yaml
options:
  script: 2.5s c1 add
faults:
  - { kind: slow-disk, start: 2s, end: 4s, nodes: [n1], extra: 20ms }
  - { kind: action, start: 2.4s, end: 4s, nodes: [n1], action: forget, when: { prints: creating partition snapshot } }
for: 5s
expect: broken
