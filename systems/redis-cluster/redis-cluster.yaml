summary: Three Redis masters that share the keys, each with a replica
install: apt-get install redis-server
variables: fixed
diskModel: ext4

options:
  program:
    default: redis-server
    summary: The program redis-server, of any version
  wait:
    default: "0"
    values: ["0", "1"]
    summary: Number of replicas for which clients wait after each write, with the command WAIT
  check:
    default: none
    values: [none, set-elements]
    summary: set-elements checks that no acknowledged write is lost, which Redis does not promise
  script:
    type: script
    default: random
    values: [add]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 6
  command: sh node.sh {program} {number}
  ready: port 6379

clients:
  count: 3
  command: python3 client.py {node} {wait}
  environment: { PYTHONPATH: "..:../redis", SCRIPT: "{script}", UNTIL: "{until}" }

check: "{check}"
model: set
faults: crash,partition,pause
for: 60s
quiet: 30s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]
