summary: Three Consul servers that keep one key
install: micromamba install -c conda-forge consul
variables: fixed
diskModel: ext4

options:
  program:
    default: consul
    summary: The program consul, of any version
  reads:
    default: consistent
    values: [consistent, stale]
    summary: The consistency mode of reads

nodes:
  count: 3
  command: >
    {program} agent -server -bootstrap-expect 3 -node {name} -bind {address} -client 0.0.0.0 -data-dir data
    -retry-join n1 -retry-join n2 -retry-join n3 -retry-interval 1s
    -hcl 'disable_update_check = true' -hcl 'performance { raft_multiplier = 1 }'
  ready: http://localhost:8500/v1/catalog/nodes
  leader: output cluster leadership acquired

clients:
  count: 3
  write: PUT http://{node}:8500/v1/kv/x {value}
  read: GET http://{node}:8500/v1/kv/x?raw&{reads}

faults: crash,partition,pause
for: 30s
recovery: 2m # Consul looks for lost servers only about every 30 s.
