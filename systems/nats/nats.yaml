summary: Three NATS servers that keep a stream on all of them, with JetStream
install: apt-get install nats-server
variables: fixed

options:
  program:
    default: nats-server
    summary: The program nats-server, of any version
  config:
    type: file
    default: nats.conf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: >
    {program} --name {name} --config {config} --addr 0.0.0.0 --port 4222
    --cluster_name nats --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n2:6222,nats://n3:6222
  ready: port 4222
  leader: output new stream leader

clients:
  count: 3
  command: python3 client.py {node}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

check: set-elements
faults: crash,partition,pause
for: 90s
quiet: 55s
