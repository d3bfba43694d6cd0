summary: Three RabbitMQ servers with a replicated queue
install: apt-get install rabbitmq-server
variables: fixed

options:
  program:
    default: /usr/lib/rabbitmq/bin/rabbitmq-server
    summary: The script rabbitmq-server of any version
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
  script:
    type: script
    default: random
    values: [add, acquire, release]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: bash node.sh {program} {name} {partitions}
  ready: port 5672

clients:
  count: 3
  command: python3 client.py {check} {queue} {node}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

check: "{check}"

# Partitions last long enough to be noticed.
faults:
  kinds:
    partition: { pause: 10s, shortest: 6s, longest: 14s }
for: 90s
calm: 14s
quiet: 45s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
allow: [no-recovery, endless-clients]
