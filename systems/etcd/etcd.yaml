summary: Three etcd servers that keep keys, leases and locks
install: apt-get install etcd-server
variables: fixed

options:
  program:
    default: etcd
    summary: The etcd program, of version 3.4 or later
  client:
    default: keys
    values: [keys, serializable-reads, locks, guarded-locks, leader]
    summary: What the clients do (see the README of this system)
  pre-vote:
    default: "false"
    values: ["true", "false"]
    summary: Whether a server asks for votes only if it could win them; false is the default of etcd 3.4
  script:
    type: script
    default: random
    values: [put, get, read, add]
    summary: The operations of the clients, such as "5s c1 put, 7s c2 get"

nodes:
  count: 3
  command: >
    {program} --name {name} --data-dir data --log-level error --pre-vote={pre-vote}
    --listen-peer-urls http://{address}:2380 --initial-advertise-peer-urls http://{name}:2380
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://{name}:2379
    --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380
  ready: port 2379

clients:
  count: 3
  command: python3 client.py {client} {node}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

faults: crash,partition,pause
for: 30s
allow: disk-crashes # etcd panics on purpose after an error of its disk.
