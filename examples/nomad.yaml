# Variables are in the Raft log, and reads go to the leader:
# https://developer.hashicorp.com/nomad/api-docs#consistency-modes
nodes:
  count: 3
  command: >
    nomad agent -server -bootstrap-expect 3 -node {name} -bind {address} -data-dir $PWD/data
    -retry-join n1 -retry-join n2 -retry-join n3 -retry-interval 1s -config nomad.hcl
  files:
    nomad.hcl: |
      disable_update_check = true
      consul { server_auto_join = false, auto_advertise = false }
      server { raft_snapshot_threshold = 16, raft_snapshot_interval = "2s", raft_trailing_logs = 8 }
  ready: http://{address}:4646/v1/vars
  leader: output cluster leadership acquired
clients:
  count: 3
  add: 'PUT http://{node}:4646/v1/var/v{value} {"Items": {"v": "{value}"}}'
  read: { request: "GET http://{node}:4646/v1/var/v{value}", answer: json Items.v }
faults: crash,power-loss,partition,pause,io-error,disk-full,clock-jump
for: 30s
