summary: Three NATS servers that keep a stream on all of them, with JetStream
install: apt-get install nats-server
variables: fixed
diskModel: ext4

options:
  program:
    default: nats-server
    summary: The program nats-server, of any version
  operations:
    type: list
    default: add
    values: [add, repeat, expect, delete, consume, step-down]
    summary: What the clients do with the stream besides publishing (see the README of this system)
  pause: { type: number, default: 300, summary: Their mean pause for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that they do without a pause }
  value-size: { type: number, default: 0, summary: The bytes that they add to each message }
  config:
    type: file
    default: nats.conf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add, repeat, expect, delete, consume, step-down]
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
  command: python3 -S client.py {node}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"
    VALUE_SIZE: "{value-size}"

check: set-elements
faults: crash,partition,pause
for: 90s
quiet: 55s

search:
  faults: crash,pause,partition,slow-disk # NATS syncs at intervals, so it promises nothing for a power loss.
  options:
    operations: [add, repeat, expect, delete, consume, step-down]
    pause: [300, 100]
    burst: [1, 10]
    value-size: [0, 20000]
