summary: Three ZooKeeper servers that keep nodes of a tree
install: apt-get install zookeeper
variables: fixed
diskModel: ext4

options:
  program:
    default: /usr/share/zookeeper/bin/zkServer.sh
    summary: The script zkServer.sh of any version
  client:
    default: keys
    values: [keys, tree]
    summary: What the clients do (see the README of this system)
  reads:
    default: after-write
    values: [plain, synced, after-write]
    summary: What the client keys does before each read - nothing, sync, or a write
  operations:
    type: list
    default: cas,multi,watch,sequence,ephemeral,close,move
    values: [cas, multi, watch, sequence, ephemeral, close, move]
    summary: What the client tree does besides writing and reading
  pause: { type: number, default: 150, summary: Its mean pause for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that it does without a pause }
  snap-count: { type: number, default: 100000, summary: The entries of the log between two snapshots }
  log-share:
    default: "0.33"
    summary: snapshotSizeFactor; with -1 a server that is far behind gets a snapshot instead of the log
  trust-empty:
    default: "false"
    values: ["true", "false"]
    summary: snapshot.trust.empty; with true a server starts from its log if it has no snapshot
  config:
    type: file
    default: zoo.cfg
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [put, get, cas, multi, watch, sequence, ephemeral, close, move]
    summary: The operations of the clients, such as "5s c1 put, 7s c2 get"

nodes:
  count: 3
  command: sh node.sh {program} {number} {config}
  environment:
    SETTINGS: >-
      -Dzookeeper.snapshot.trust.empty={trust-empty} -Dzookeeper.snapCount={snap-count}
      -Dzookeeper.snapshotSizeFactor={log-share}
  ready: port 2181

clients:
  count: 3
  command: python3 client.py {client} {node} {reads}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"

faults: crash,partition,pause
for: 30s

search:
  for: [20s, 30s]
  faults: crash,power-loss,pause,partition,slow-disk,disk-full,io-error
  options:
    client: tree
    operations: [cas, multi, watch, sequence, ephemeral, close, move]
    pause: [150, 50]
    burst: [1, 10]
    snap-count: [100000, 10, 100]
    log-share: ["0.33", "-1"]
    trust-empty: ["false", "true"]
