# Three servers survive the loss of one: ovsdb(7), "Clustered Database Service Model"
nodes:
  count: 3
  command: >
    [ -e db ] || if [ {name} = n1 ]; then ovsdb-tool create-cluster db schema tcp:{address}:6644;
    else ovsdb-tool join-cluster db D tcp:{address}:6644 tcp:10.0.0.1:6644; fi;
    exec ovsdb-server db --remote ptcp:6640 --unixctl $PWD/control
  files:
    schema: '{"name": "D", "tables": {"T": {"isRoot": true, "columns": {"v": {"type": "integer"}}}}}'
  ready: command ovsdb-client --no-leader-only --timeout 1 dump tcp:127.0.0.1:6640 D
  actions:
    compact: ovs-appctl -t $PWD/control ovsdb-server/compact
clients:
  count: 3
  add:
    request: >
      ovsdb-client --no-leader-only transact tcp:{node}:6640
      '["D", {"op": "insert", "table": "T", "row": {"v": {value} }}]'
    answer: match ^\[\{"uuid":\[[^]]*\]\}\]
  read:
    request: >
      ovsdb-client --no-leader-only query tcp:{node}:6640 '["D", {"op": "select", "table": "T", "where": []}]'
    answer: json 0.rows.*.v
faults: crash,power-loss,partition,pause,io-error,disk-full,clock-jump
for: 30s
