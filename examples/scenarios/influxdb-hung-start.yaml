summary: A new database does not sync its series files, and hangs at its start after a power loss
# shows: no longer listens on port 8086
system: ../influxdb.yaml
options:
  script: 1s c1 add
faults:
  - { kind: power-loss, start: 2s, end: 3s, nodes: [n1], keeps: nothing }
for: 5s
expect: broken
