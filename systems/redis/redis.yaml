summary: Three machines, each with a Redis server and a Sentinel
install: apt-get install redis-server
variables: fixed
diskModel: ext4

options:
  program:
    default: redis-server
    summary: The program redis-server, of any version
  min-replicas-to-write:
    default: "0"
    values: ["0", "1", "2"]
    summary: Number of replicas without which the master refuses writes
  wait:
    default: "0"
    values: ["0", "1", "2"]
    summary: Number of replicas for which clients wait after each write, with the command WAIT
  check:
    default: none
    values: [none, set-elements]
    summary: set-elements checks that no acknowledged write is lost, which Redis does not promise
  persistence:
    default: always
    values: [always, everysec, "no", snapshots]
    summary: With --nodes 1, how the server keeps its data - a log with this appendfsync, or snapshots
  wait-aof:
    default: "no"
    values: ["no", "yes"]
    summary: Whether clients of that server wait until their writes are synced, with WAITAOF of Redis 7.2
  operations:
    type: list
    default: multi,eval,rewrite,snapshot
    values: [multi, eval, rewrite, snapshot, string, list, hash, set, sorted-set, stream, block]
    summary: What they do besides plain writes
  pause: { type: number, default: 300, summary: Their mean pause for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that they do without a pause }
  rewrite-size: { default: 64mb, summary: The size from which that server rewrites its log by itself }
  preamble: { default: "yes", values: ["yes", "no"], summary: Whether a rewrite has the format of snapshots }
  save-delay: { type: number, default: 0, summary: "The microseconds that it takes to save a key, as if it were large" }
  save-changes: { type: number, default: 1000000, summary: The changes after which it takes a snapshot by itself }
  packed: { type: number, default: 128, summary: The most items that it packs into one block of memory }
  config:
    type: file
    default: redis.conf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add, multi, eval, rewrite, snapshot, string, list, hash, set, sorted-set, stream, block]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: sh node.sh {program} {address} {min-replicas-to-write} {config}
  environment:
    NODES: "{nodes}"
    PERSISTENCE: "{persistence}"
    SETTINGS: >-
      --auto-aof-rewrite-min-size {rewrite-size} --aof-use-rdb-preamble {preamble} --rdb-key-save-delay {save-delay}
      --save 1 {save-changes} --databases 1000 --list-max-ziplist-size {packed} --hash-max-ziplist-entries {packed}
      --set-max-intset-entries {packed} --zset-max-ziplist-entries {packed} --stream-node-max-entries {packed}
  ready: port 6379

clients:
  count: 3
  command: python3 -S client.py {node} {wait}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    NODES: "{nodes}"
    PERSISTENCE: "{persistence}"
    WAIT_AOF: "{wait-aof}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"

check: "{check}"
model: set
faults: crash,partition,pause
for: 60s
quiet: 30s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]

search:
  - weight: 6
    nodes: 1
    for: [9s, 9s, 15s]
    faults: &faults crash,power-loss,pause,slow-disk,disk-full,io-error
    options:
      check: set-elements
      persistence: always
      operations: [multi, eval, rewrite, snapshot, string, list, hash, set, sorted-set, stream, stream, block, block]
      pause: &pause [300, 60]
      burst: &burst [1, 10]
      rewrite-size: &size [64mb, 1kb]
      preamble: &preamble ["yes", "no"]
      save-delay: &delay [0, 50000, 2000000]
      save-changes: &changes [1000000, 1, 1]
      packed: [128, 3, 0]
  - weight: 4
    nodes: 1
    for: &for [15s, 30s]
    faults: power-loss,disk-full
    options:
      check: set-elements
      persistence: snapshots
      operations: [multi, eval, snapshot]
      pause: *pause
      burst: *burst
      save-changes: *changes
  - weight: 2
    nodes: 1
    for: *for
    faults: *faults
    options:
      check: set-elements
      persistence: [everysec, everysec, "no"]
      wait-aof: "yes"
      operations: [multi, eval, rewrite, snapshot]
      pause: *pause
      burst: *burst
      rewrite-size: *size
      preamble: *preamble
      save-delay: *delay
  - weight: 5
    nodes: 1
    faults: power-loss # Only a sound disk syncs each second.
    options:
      check: set-elements
      persistence: everysec
      operations: [multi, eval, rewrite, rewrite, snapshot]
      burst: *burst
      rewrite-size: *size
      preamble: *preamble
      save-delay: [0, 50000, 2000000, 5000000]
  - nodes: 3
