# With both syncs, Garage guards against corruption by a power loss, but may lose its last commit:
# https://garagehq.deuxfleurs.fr/documentation/reference-manual/configuration/#metadata_fsync
nodes:
  command: garage server
  environment: { GARAGE_CONFIG_FILE: garage.toml }
  files:
    garage.toml: |
      metadata_dir = "meta"
      data_dir = "data"
      metadata_fsync = true
      data_fsync = true
      replication_factor = 1
      rpc_bind_addr = "0.0.0.0:3901"
      rpc_secret = "0000000000000000000000000000000000000000000000000000000000000000"
      s3_api = { s3_region = "us-east-1", api_bind_addr = "0.0.0.0:3900" }
  setup: >
    garage layout assign -z z -c 1G $(garage node id -q | cut -c 1-16) && garage layout apply --version 1 &&
    garage key import --yes GK$(printf %024d) $(printf %064d) && garage bucket create set &&
    garage bucket allow --read --write set --key GK$(printf %024d)
clients:
  files:
    s3: "-fsS\n--aws-sigv4 aws:amz:us-east-1:s3\n-H x-amz-content-sha256:UNSIGNED-PAYLOAD\n"
  add: printf %5000s {value} | curl -K s3 -u GK$(printf %024d:%064d) -X PUT --data-binary @- {node}:3900/set/{value}
  read: curl -K s3 -u GK$(printf %024d:%064d) {node}:3900/set/{value}
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
