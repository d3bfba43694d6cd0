summary: Three ZooKeeper servers that keep nodes of a tree
install: apt-get install zookeeper
variables: fixed

options:
  program:
    default: /usr/share/zookeeper/bin/zkServer.sh
    summary: The script zkServer.sh of any version
  reads:
    default: synced
    values: [plain, synced]
    summary: Whether clients call sync before each read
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
    values: [put, get]
    summary: The operations of the clients, such as "5s c1 put, 7s c2 get"

nodes:
  count: 3
  command: sh node.sh {program} {number} {config} {trust-empty}
  ready: port 2181

clients:
  count: 3
  command: python3 client.py {node} {reads}
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

faults: crash,partition,pause
for: 30s
