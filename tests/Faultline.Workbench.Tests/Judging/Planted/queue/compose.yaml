# A job service with a broker and a worker. The variable FLAW chooses a bug or an awkward habit from cases.tsv.
services:
  broker:
    image: localhost:1/box
    command: [/queue, broker, /data]
    environment: {FLAW: "${FLAW:-none}", STOP_SECONDS: "25"}
    volumes: ["./queue:/queue:ro", "jobs:/data"]
    expose: ["7000"]
    stop_grace_period: 30s
  worker:
    image: localhost:1/box
    command: [/queue, worker, broker]
    environment: {FLAW: "${FLAW:-none}"}
    volumes: ["./queue:/queue:ro"]
    depends_on: [broker]
    restart: on-failure
  client:
    image: localhost:1/box
    command: [/queue, client, broker]
    environment: {FLAW: "${FLAW:-none}"}
    volumes: ["./queue:/queue:ro"]

volumes:
  jobs:

x-faultline:
  clients: {service: client, count: 2}
  finally: [/queue, drain, broker]
  model: queue
  check: linearizable
  faults:
    - {kind: crash, start: 4s, end: 5s, nodes: [worker]}
    - {kind: crash, start: 7s, end: 9s, nodes: [broker]}
    - {kind: partition, start: 11s, end: 14s, side: [worker], other: [broker]}
    - {kind: power-loss, start: 16s, end: 17s, nodes: [broker], keeps: nothing}
  for: 24s
