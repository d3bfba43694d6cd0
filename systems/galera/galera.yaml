summary: Three MariaDB servers with Galera, each of which takes writes
install: apt-get install mariadb-server galera-4 rsync iproute2
variables: fixed
diskModel: ext4

options:
  program:
    default: /usr/sbin/mariadbd
    summary: The program mariadbd, of any version
  check:
    default: set-elements
    values: [set-elements, linearizable, snapshot-isolation]
    summary: The guarantee that is checked, and with it what clients do (see the README of this system)
  flush:
    default: "1"
    values: ["0", "1", "2"]
    summary: innodb_flush_log_at_trx_commit; with 1 each commit syncs the log, with 0 and 2 each second does
  sync-wait:
    default: "0"
    values: ["0", "1"]
    summary: wsrep_sync_wait; with 1 a read waits until its server has applied all earlier commits
  snapshot-isolation:
    default: "off"
    values: ["on", "off"]
    summary: innodb_snapshot_isolation; off is the default before MariaDB 11.6
  config:
    type: file
    default: my.cnf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add, write, read, append]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: >
    python3 node.py {program} {address} {config} --innodb-flush-log-at-trx-commit={flush} --wsrep-sync-wait={sync-wait}
    --loose-innodb-snapshot-isolation={snapshot-isolation}
  environment: { PYTHONPATH: .. }
  ready: port 3306

clients:
  count: 3
  command: python3 client.py {check} {node}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

check: "{check}"
faults: crash,partition
for: 100s
calm: 10s
quiet: 60s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]

# Galera aborts on purpose if it cannot join.
allow: [signals, disk-crashes]
