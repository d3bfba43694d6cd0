# With three replicas, an acknowledged object can be read from any node, also while the layout changes:
# https://garagehq.deuxfleurs.fr/documentation/reference-manual/configuration/#consistency_mode
nodes:
  count: 4
  command: garage server
  environment: { GARAGE_CONFIG_FILE: garage.toml }
  files:
    garage.toml: |
      metadata_dir = "meta"
      data_dir = "data"
      replication_factor = 3
      rpc_bind_addr = "0.0.0.0:3901"
      rpc_public_addr = "{address}:3901"
      rpc_secret = "0000000000000000000000000000000000000000000000000000000000000000"
      s3_api = { s3_region = "us-east-1", api_bind_addr = "0.0.0.0:3900" }
      admin = { api_bind_addr = "0.0.0.0:3903", admin_token = "token" }
    resize: |
      garage layout assign -z z -c $1 $(garage node id -q | cut -c 1-16) &&
        garage layout apply --version $(garage layout show | sed -n 's/.*apply --version //p')
  ready: port 3903
  setup: >
    first=$(curl -fsS --oauth2-bearer token n1:3903/v2/GetNodeInfo?node=self | jq -r '.success[].nodeId')@n1:3901;
    echo "bootstrap_peers = ['$first']" >>garage.toml && garage node connect $first &&
    garage layout assign -z z -c 1G $(garage node id -q | cut -c 1-16)
  actions:
    repair-tables: garage repair --yes tables
    repair-blocks: garage repair --yes blocks
    grow: test {name} = n1 && sh resize 4G # Only one node may change the layout.
    shrink: test {name} = n1 && sh resize 100M
setup: >
  export GARAGE_RPC_SECRET=$(printf %064d) GARAGE_RPC_HOST=$(curl -fsS --oauth2-bearer token
  n1:3903/v2/GetNodeInfo?node=self | jq -r '.success[].nodeId')@n1:3901;
  until [ $(garage status | grep -c pending) = 4 ]; do sleep 3; done; garage layout apply --version 1 && sleep 10 &&
  garage key import --yes GK$(printf %024d) $(printf %064d) && garage bucket create set &&
  garage bucket allow --read --write set --key GK$(printf %024d)
clients:
  count: 2
  pause: 1s
  files:
    s3: "-fsS\n--aws-sigv4 aws:amz:us-east-1:s3\n-H x-amz-content-sha256:UNSIGNED-PAYLOAD\n"
  add: printf %5000s {value} | curl -K s3 -u GK$(printf %024d:%064d) -X PUT --data-binary @- {node}:3900/set/{value}
  read: curl -K s3 -u GK$(printf %024d:%064d) {node}:3900/set/{value}
faults: crash,partition,pause,clock-jump
for: 40s
