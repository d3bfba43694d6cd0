summary: A job service with a broker and a worker, with the planted failures of cases.tsv

options:
  flaw: {default: none, summary: A bug or an awkward habit from cases.tsv}

variables: fixed

nodes:
  - name: broker
    command: [./queue, broker, data]
    environment: {FLAW: "{flaw}", STOP_SECONDS: "8"}
    ready: port 7000
  - name: worker
    command: [./queue, worker, broker]
    environment: {FLAW: "{flaw}"}
    after: [broker]
    ready: started
    restart: on-failure

clients:
  count: 2
  command: [./queue, client, broker]
  environment: {FLAW: "{flaw}"}

finally: [./queue, drain, broker]
model: queue
check: linearizable
faults:
  - {kind: crash, start: 4s, end: 5s, nodes: [worker]}
  - {kind: crash, start: 7s, end: 9s, nodes: [broker]}
  - {kind: partition, start: 11s, end: 14s, side: [worker], other: [broker]}
  - {kind: power-loss, start: 16s, end: 17s, nodes: [broker], keeps: nothing}
for: 24s
