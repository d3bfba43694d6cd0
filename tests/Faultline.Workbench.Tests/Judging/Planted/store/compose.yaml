# A replicated set on three nodes. The variable FLAW chooses a bug or an awkward habit from cases.tsv.
x-node: &node
  image: localhost:1/box
  environment: {FLAW: "${FLAW:-none}", STOP_SECONDS: "25"}
  restart: on-failure
  stop_grace_period: 30s
  expose: ["8080"]
  healthcheck:
    test: [CMD, /store, health]
    interval: 2s
    timeout: 2s
    retries: 3
    start_period: 50s
    start_interval: 2s

services:
  n1:
    <<: *node
    command: [/store, serve, n1, /data, n1, n2, n3]
    volumes: ["./store:/store:ro", "data1:/data"]
  n2:
    <<: *node
    command: [/store, serve, n2, /data, n1, n2, n3]
    volumes: ["./store:/store:ro", "data2:/data"]
  n3:
    <<: *node
    command: [/store, serve, n3, /data, n1, n2, n3]
    volumes: ["./store:/store:ro", "data3:/data"]

volumes:
  data1:
  data2:
  data3:

x-faultline:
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
