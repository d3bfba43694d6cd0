summary: A replicated set on three nodes, with the planted failures of cases.tsv

options:
  flaw: {default: none, summary: A bug or an awkward habit from cases.tsv}

variables: fixed

nodes:
  count: 3
  command: [./store, serve, "{name}", data, n1, n2, n3]
  environment: {FLAW: "{flaw}", STOP_SECONDS: "8"}
  restart: on-failure
  healthcheck:
    test: [CMD, ./store, health]
    interval: 2s
    timeout: 2s
    retries: 3
    start_period: 50s
    start_interval: 2s

clients:
  count: 3
  add: POST http://{node}:8080/add/{value}
  read: GET http://{node}:8080/read
  pause: 700ms

faults:
  - {kind: partition, start: 4s, end: 7s, side: [n3], other: [n1, n2]}
  - {kind: pause, start: 8s, end: 9s, nodes: [n1]}
  - {kind: crash, start: 10s, end: 12s, nodes: [n2]}
  - {kind: power-loss, start: 16s, end: 17s, nodes: [n1, n2, n3], keeps: nothing}
for: 24s
