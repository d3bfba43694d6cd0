summary: After a failed write, the server deletes the whole volume
# shows: was added but is missing
system: ../seaweedfs.yaml
options:
  script: 1s c1 add, 3s c1 add
faults:
  - { kind: io-error, start: 2s, end: 8s, nodes: [n1], oneCall: true, when: { write: "*.dat" } }
for: 20s
expect: broken
