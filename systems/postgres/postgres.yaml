summary: A PostgreSQL primary and two streaming replicas, one of which takes over when the primary is gone
install: apt-get install postgresql
variables: fixed
diskModel: ext4

options:
  program:
    default: postgres
    summary: The server program postgres, from version 10 on, with the others beside it
  check:
    default: set-elements
    values:
      [set-elements, linearizable, snapshot-isolation, read-committed, strong-session-snapshot-isolation, serializable]
    summary: The guarantee that is checked, and with it what clients do (see the README of this system)
  reads:
    default: replicas
    values: [replicas, primary]
    summary: Where clients read, except for set-elements, which reads from the primary
  synchronous-commit:
    default: "on"
    values: ["on", "local", "remote_apply"]
    summary: What a commit waits for; with local, for no replica
  operations:
    type: list
    default: upsert,savepoint,rollback,lock,prepare,checkpoint,vacuum,index
    values: [upsert, savepoint, rollback, lock, prepare, checkpoint, vacuum, index]
    summary: What clients with lists do besides plain transactions
  sessions: { type: number, default: 2, summary: The connections of each of these clients }
  pause: { type: number, default: 200, summary: Their mean pause for each transaction in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of transactions that they do without a pause }
  think: { type: number, default: 50, summary: The longest pause within a transaction in milliseconds }
  keys: { type: number, default: 4, summary: The number of lists that are in use at a time }
  value-size: { type: number, default: 0, summary: The bytes that each row has besides its list }
  scan:
    default: any
    values: [any, index, bitmap]
    summary: How their queries find rows
  config:
    type: file
    default: postgresql.conf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add, write, read, plain, upsert, savepoint, rollback, lock, prepare, checkpoint, vacuum, index]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: python3 -S node.py {program} {name} {synchronous-commit} {config}
  environment:
    PYTHONPATH: ..
    NODES: "{nodes}"
    PATH: /usr/local/bin:/usr/bin:/bin:/usr/lib/postgresql/18/bin:/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin
  ready: port 5432

clients:
  count: 3
  command: python3 -S client.py {check} {reads} {node}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    NODES: "{nodes}"
    OPERATIONS: "{operations}"
    SESSIONS: "{sessions}"
    PAUSE: "{pause}"
    BURST: "{burst}"
    THINK: "{think}"
    KEYS: "{keys}"
    VALUE_SIZE: "{value-size}"
    SCAN: "{scan}"
    # Threads print, too. With a buffer each line is written at once.
    PYTHONUNBUFFERED: ""

check: "{check}"
faults: crash,partition
for: 70s
calm: 4s
quiet: 40s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]

# PostgreSQL aborts on purpose after a failed sync.
allow: disk-crashes

search:
  - weight: 5 # Isolation is a matter of many transactions at once, and a failed server has none.
    nodes: 1
    faults: pause
    options:
      check: [serializable, serializable, serializable, strong-session-snapshot-isolation]
      operations: [upsert, upsert, savepoint, rollback, lock, prepare, vacuum, index]
      sessions: 4
      pause: 80
      think: [50, 200]
      keys: [4, 2]
      scan: [any, index, bitmap]
  - weight: 5
    nodes: 1
    for: [30s, 70s]
    faults: crash,power-loss,pause,slow-disk,disk-full,io-error
    options:
      check: [serializable, serializable, strong-session-snapshot-isolation, read-committed]
      operations: [upsert, savepoint, rollback, lock, prepare, checkpoint, checkpoint, vacuum, index]
      sessions: [2, 4]
      pause: [200, 80]
      burst: [1, 10]
      think: [50, 5, 200]
      keys: [4, 2, 10]
      value-size: [0, 1000]
      scan: [any, index, bitmap]
  - options: { synchronous-commit: ["on", remote_apply] }
