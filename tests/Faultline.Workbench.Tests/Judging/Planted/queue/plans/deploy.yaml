# The broker is stopped gracefully, and started again.
faults:
  - {kind: deploy, start: 8s, end: 10s, nodes: [broker]}
