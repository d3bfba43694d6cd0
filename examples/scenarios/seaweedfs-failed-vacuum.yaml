summary: After a failed rename in a vacuum, the volume stays closed
# shows: no final read at n1 has succeeded.*element 1000000
system: ../seaweedfs.yaml
options:
  script: 1s c1 add, 3s c1 add
faults:
  - { kind: action, start: 2s, end: 2.1s, nodes: [n1], action: vacuum }
  - { kind: io-error, start: 2s, end: 3s, nodes: [n1], oneCall: true, when: { rename: "*.dat" } }
for: 5s
expect: broken
