# On XFS, a read after a write is strictly consistent:
# https://github.com/minio/minio/blob/master/docs/distributed/README.md#consistency-guarantees
nodes:
  command: minio server --quiet data
  environment: { MINIO_CI_CD: "on", MINIO_BROWSER: "off", MINIO_UPDATE: "off" }
  ready: http://localhost:9000/minio/health/cluster
setup: export MC_HOST_s=http://minioadmin:minioadmin@n1:9000; mc mb s/set && mc anonymous set public s/set
clients:
  count: 2
  add: PUT http://{node}:9000/set/{value} {value}
  read: GET http://{node}:9000/set/{value}
diskModel: xfs
faults: crash,power-loss,io-error,disk-full,clock-jump
for: 20s
