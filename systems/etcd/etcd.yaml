summary: Three etcd servers that keep keys, leases and locks
install: apt-get install etcd-server
variables: fixed
diskModel: ext4

options:
  program:
    default: etcd
    summary: The etcd program, of version 3.4 or later
  client:
    default: keys
    values: [keys, serializable-reads, locks, guarded-locks, leader, key-space, leases]
    summary: What the clients do (see the README of this system)
  pre-vote:
    default: "false"
    values: ["true", "false"]
    summary: Whether a server asks for votes only if it could win them; false is the default of etcd 3.4
  operations:
    type: list
    default: delete,txn,past,watch,progress,compact,defragment,role,auth,member,lock
    values: [delete, txn, past, watch, progress, compact, defragment, role, auth, member, lock]
    summary: What the clients key-space and leases do besides putting and reading
  pause: { type: number, default: 150, summary: The mean pause of these clients for each operation in milliseconds }
  burst: { type: number, default: 1, summary: The mean number of operations that they do without a pause }
  keys: { type: number, default: 4, summary: The number of their keys }
  value-size: { type: number, default: 0, summary: The bytes that they add to each value }
  watches: { type: number, default: 1, summary: The number of watches on each of their streams }
  timeout: { type: number, default: 1, summary: The seconds for which they wait for an answer }
  snapshot-count: { type: number, default: 100000, summary: The entries of the log between two snapshots }
  compaction-batch: { type: number, default: 1000, summary: The revisions that a compaction deletes at once }
  commit-interval: { default: 100ms, summary: The longest time between two commits of the database }
  threads: { type: number, default: 1, summary: The threads in which a server runs Go code }
  script:
    type: script
    default: random
    values: [put, get, read, add, delete, txn, past, watch, compact, defragment, role, auth, member, lease, lock]
    summary: The operations of the clients, such as "5s c1 put, 7s c2 get"

nodes:
  count: 3
  command: >
    sh node.sh {nodes} {program} --name {name} --data-dir data --log-level error --pre-vote={pre-vote}
    --listen-peer-urls http://{address}:2380 --initial-advertise-peer-urls http://{name}:2380
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://{name}:2379
    --snapshot-count {snapshot-count} --backend-batch-interval {commit-interval} --bcrypt-cost 4
  environment:
    GOMAXPROCS: "{threads}"
    GOGC: "800" # With so little data, Go would collect its garbage all the time.
    # A version that lacks one of these ignores it.
    ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: "{compaction-batch}"
    ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: 1s
  ready: port 2379

clients:
  count: 3
  command: python3 -S client.py {client} {node}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    NODES: "{nodes}"
    OPERATIONS: "{operations}"
    PAUSE: "{pause}"
    BURST: "{burst}"
    KEYS: "{keys}"
    VALUE_SIZE: "{value-size}"
    WATCHES: "{watches}"
    TIMEOUT: "{timeout}"

faults: crash,partition,pause
for: 30s
allow: disk-crashes # etcd panics on purpose after an error of its disk.

search:
  - weight: 4
    nodes: 1
    for: [12s, 12s, 18s]
    faults: crash,power-loss,pause,slow-disk,disk-full,io-error
    firstStart: true
    options:
      client: key-space
      operations:
        [delete, delete, txn, past, watch, watch, progress, compact, compact, defragment, defragment, role, role, auth]
      pause: [150, 80]
      burst: [1, 10, 50]
      keys: [4, 1, 20]
      value-size: [0, 0, 0, 1000, 20000]
      watches: [1, 5, 200]
      timeout: [1, 5]
      snapshot-count: [100000, 5, 50]
      compaction-batch: &batch [1000, 1, 2, 10]
      commit-interval: &interval [100ms, 5ms, 2s]
      threads: &threads [1, 4]
  - weight: 4
    nodes: [3, 3, 3, 3, 3, 3, 3, 5] # A run of five costs as much as four of one.
    for: 18s
    faults: &faults crash,power-loss,pause,partition,slow-disk,disk-full,io-error
    options:
      client: key-space
      operations: [delete, txn, past, watch, watch, watch, watch, progress, compact, defragment, role, auth, member]
      pre-vote: ["false", "true"]
      burst: [1, 1, 10]
      keys: [4, 1, 20]
      watches: [5, 10]
      snapshot-count: [100000, 2, 2, 5, 5]
      compaction-batch: *batch
      commit-interval: *interval
      threads: *threads
  - weight: 3
    nodes: [1, 3, 3, 3]
    for: [12s, 18s]
    faults: *faults
    options:
      client: leases
      operations: [defragment, role, auth, member, lock]
      pre-vote: ["false", "true"]
      snapshot-count: [100000, 5, 50]
      commit-interval: *interval
      threads: *threads
