summary: A MongoDB replica set of three members that keep one collection
install: micromamba install -c conda-forge mongodb; apt-get install python3-pymongo
variables: fixed
diskModel: ext4

options:
  program:
    default: mongod
    summary: The program mongod, of any version
  w:
    default: majority
    values: [majority, "1"]
    summary: The write concern
  check:
    default: set-elements
    values: [set-elements, linearizable, snapshot-isolation]
    summary: The guarantee that is checked, and with it what clients do (see the README of this system)
  operations:
    type: list
    default: push,read,watch,index,step-down
    values: [push, read, watch, index, step-down]
    summary: What clients with lists do besides transactions
  pause: { type: number, default: 300, summary: The mean pause of the clients for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that they do without a pause }
  checkpoints: { type: number, default: 60, summary: The seconds between two checkpoints of a server }
  script:
    type: script
    default: random
    values: [add, put, get, txn, push, read, watch, index, step-down]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: >
    mkdir -p data && exec {program} --replSet rs --bind_ip_all --dbpath data --wiredTigerCacheSizeGB 0.25
    --syncdelay {checkpoints}
  ready: port 27017
  leader: output Transition to primary complete

clients:
  count: 2
  command: python3 client.py {check} {w}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"
    # Threads print, too. With a buffer each line is written at once.
    PYTHONUNBUFFERED: ""

check: "{check}"
faults: crash,partition
for: 45s
calm: 8s
allow: disk-crashes # It aborts on purpose after an error of its disk.

search:
  faults: crash,power-loss,pause,partition,slow-disk
  options:
    check: [snapshot-isolation, snapshot-isolation, snapshot-isolation, linearizable]
    operations: [push, read, watch, index, step-down]
    pause: [300, 100]
    burst: [1, 10]
    checkpoints: [60, 1]
