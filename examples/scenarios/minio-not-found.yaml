summary: With one stale and one current drive online, an existing object gets status 404 instead of 503
# shows: read by c2 returned 0
system: ../clusters/minio.yaml
options:
  script: 4.5s c1 write, 6s c1 write, 15s c2 read
faults:
  - { kind: crash, start: 5s, end: 9s, nodes: [n3] }
  - { kind: crash, start: 14s, end: 16s, nodes: [n1, n4] }
for: 18s
expect: broken
