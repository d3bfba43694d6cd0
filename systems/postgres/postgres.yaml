summary: A PostgreSQL primary and two streaming replicas, one of which takes over when the primary is gone
install: apt-get install postgresql
variables: fixed

options:
  program:
    default: postgres
    summary: The server program postgres, of any version, with the others beside it
  check:
    default: set-elements
    values: [set-elements, linearizable, snapshot-isolation]
    summary: The guarantee that is checked, and with it what clients do (see the README of this system)
  reads:
    default: replicas
    values: [replicas, primary]
    summary: Where clients read, except for set-elements, which reads from the primary
  synchronous-commit:
    default: "on"
    values: ["on", "local", "remote_apply"]
    summary: What a commit waits for; with local, for no replica
  config:
    type: file
    default: postgresql.conf
    summary: The configuration of all servers
  script:
    type: script
    default: random
    values: [add, write, read]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  count: 3
  command: python3 node.py {program} {name} {synchronous-commit} {config}
  environment:
    PYTHONPATH: ..
    PATH: /usr/local/bin:/usr/bin:/bin:/usr/lib/postgresql/18/bin:/usr/lib/postgresql/17/bin:/usr/lib/postgresql/16/bin:/usr/lib/postgresql/15/bin
  ready: port 5432

clients:
  count: 3
  command: python3 client.py {check} {reads} {node}
  environment:
    PYTHONPATH: ..
    SCRIPT: "{script}"
    UNTIL: "{until}"
    # Threads print, too. With a buffer each line is written at once.
    PYTHONUNBUFFERED: ""

check: "{check}"
faults: crash,partition
for: 70s
calm: 4s
quiet: 40s

# A script of ours takes part in the recovery, so a cluster that stays down is undecided.
# PostgreSQL aborts on purpose after a failed sync.
allow: [no-recovery, endless-clients, disk-crashes]
