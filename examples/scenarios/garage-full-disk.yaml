summary: The error of a write to a full disk is lost, so an object is acknowledged without its data
# shows: acknowledged element .* cannot be read
system: ../garage.yaml
options:
  script: 1s c1 add, 4s c1 add
faults:
  - { kind: disk-full, start: 3.5s, end: 6s, nodes: [n1], oneCall: true, when: { write: "data/*/*/*.tmp*" } }
for: 8s
expect: broken
