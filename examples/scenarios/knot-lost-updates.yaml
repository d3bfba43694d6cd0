summary: The journal drops updates that only a zone file without an fsync has, so a power loss destroys them
# shows: was added but is missing
system: ../knot.yaml
options:
  # The first 50 updates grow the journal to its full size. The last 25 are more than it keeps.
  script: >-
    1s c1 add, 1.02s c1 add, 1.04s c1 add, 1.06s c1 add, 1.08s c1 add, 1.1s c1 add, 1.12s c1 add, 1.14s c1 add,
    1.16s c1 add, 1.18s c1 add, 1.2s c1 add, 1.22s c1 add, 1.24s c1 add, 1.26s c1 add, 1.28s c1 add, 1.3s c1 add,
    1.32s c1 add, 1.34s c1 add, 1.36s c1 add, 1.38s c1 add, 1.4s c1 add, 1.42s c1 add, 1.44s c1 add, 1.46s c1 add,
    1.48s c1 add, 1.5s c1 add, 1.52s c1 add, 1.54s c1 add, 1.56s c1 add, 1.58s c1 add, 1.6s c1 add, 1.62s c1 add,
    1.64s c1 add, 1.66s c1 add, 1.68s c1 add, 1.7s c1 add, 1.72s c1 add, 1.74s c1 add, 1.76s c1 add, 1.78s c1 add,
    1.8s c1 add, 1.82s c1 add, 1.84s c1 add, 1.86s c1 add, 1.88s c1 add, 1.9s c1 add, 1.92s c1 add, 1.94s c1 add,
    1.96s c1 add, 1.98s c1 add, 10s c1 add, 10.02s c1 add, 10.04s c1 add, 10.06s c1 add, 10.08s c1 add, 10.1s c1 add,
    10.12s c1 add, 10.14s c1 add, 10.16s c1 add, 10.18s c1 add, 10.2s c1 add, 10.22s c1 add, 10.24s c1 add,
    10.26s c1 add, 10.28s c1 add, 10.3s c1 add, 10.32s c1 add, 10.34s c1 add, 10.36s c1 add, 10.38s c1 add,
    10.4s c1 add, 10.42s c1 add, 10.44s c1 add, 10.46s c1 add, 10.48s c1 add
faults:
  - { kind: power-loss, start: 13s, end: 13.5s, nodes: [n1], keeps: nothing }
for: 15s
expect: broken
