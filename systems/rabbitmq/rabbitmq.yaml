summary: Three RabbitMQ servers with a replicated queue
install: apt-get install rabbitmq-server
variables: fixed
diskModel: ext4

options:
  program:
    default: /usr/lib/rabbitmq/bin/rabbitmq-server
    summary: The script rabbitmq-server, of version 3.10 or later
  queue:
    default: quorum
    values: [quorum, mirrored]
    summary: The type of the queue; RabbitMQ 4 has no mirrored ones
  partitions:
    default: pause_minority
    values: [pause_minority, autoheal, ignore]
    summary: cluster_partition_handling, which says what servers do in a partition
  check:
    default: set-elements
    values: [set-elements, linearizable]
    summary: set-elements checks that no confirmed message is lost; with linearizable, clients use the queue as a lock
  client:
    default: shared
    values: [shared, deliveries]
    summary: Whether clients share a queue, or each publishes to its own quorum queue and consumes from it
  operations:
    type: list
    default: batch,take,requeue,abandon,dead-letter,move
    values: [batch, take, requeue, abandon, dead-letter, move]
    summary: What the client deliveries does besides publishing
  pause: { type: number, default: 300, summary: Its mean pause for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that it does without a pause }
  value-size: { type: number, default: 0, summary: The bytes that it adds to each message }
  log-size: { type: number, default: 536870912, summary: The bytes of a server's log before it is split into segments }
  script:
    type: script
    default: random
    values: [add, acquire, release, batch, take, requeue, abandon, dead-letter, move]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: bash node.sh {program} {name} {partitions} {queue} {log-size}
  ready: port 5672

clients:
  count: 3
  command: python3 client.py {client} {check} {queue} {node}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"
    VALUE_SIZE: "{value-size}"

check: "{check}"

# Partitions last long enough to be noticed.
faults:
  kinds:
    partition: { pause: 10s, shortest: 6s, longest: 14s }
for: 90s
calm: 14s
quiet: 45s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]

search:
  faults: crash,power-loss,pause,partition,slow-disk
  options:
    client: deliveries
    partitions: [pause_minority, autoheal]
    operations: [batch, take, take, requeue, abandon, dead-letter, move]
    pause: [300, 100]
    burst: [1, 10]
    value-size: [0, 5000]
    log-size: [536870912, 50000]
