summary: Three PostgreSQL servers, whose primary Patroni chooses with etcd
install: apt-get install patroni python3-etcd postgresql etcd-server
variables: fixed
diskModel: ext4

options:
  program:
    default: patroni
    summary: The program patroni, of any version
  synchronous:
    default: "true"
    values: ["true", "false"]
    summary: synchronous_mode and synchronous_mode_strict; false is the default of Patroni
  script:
    type: script
    default: random
    values: [add]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: sh node.sh {program} {name} {address} {synchronous}
  environment:
    # In /usr/bin, Debian has Perl scripts with the names of these programs, which are much slower.
    PATH: /usr/lib/postgresql/18/bin:/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin:/usr/local/bin:/usr/bin:/bin
  ready: port 5432

clients:
  count: 3
  command: python3 ../postgres/client.py set-elements primary {node}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

check: set-elements
model: set

# Partitions last long enough to be noticed.
faults:
  kinds:
    partition: { pause: 10s, shortest: 6s, longest: 14s }
for: 75s
calm: 10s
quiet: 35s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
undecided: [no-recovery, endless-clients]

# PostgreSQL aborts on purpose after a failed sync.
allow: disk-crashes
