# A write is synced to the WAL before its response: https://docs.influxdata.com/influxdb/v1/concepts/storage_engine/
nodes:
  command: influxd run -config /dev/null
  environment:
    INFLUXDB_META_DIR: meta
    INFLUXDB_DATA_DIR: data
    INFLUXDB_DATA_WAL_DIR: wal
    INFLUXDB_DATA_CACHE_SNAPSHOT_MEMORY_SIZE: 2k
    INFLUXDB_REPORTING_DISABLED: "true"
    INFLUXDB_MONITOR_STORE_ENABLED: "false"
  ready: http://localhost:8086/ping
setup: curl -fsS n1:8086/query -d 'q=create database d'
clients:
  count: 2
  add: POST http://{node}:8086/write?db=d m v={value}i {value}
  read:
    request: GET http://{node}:8086/query?db=d&q=select+v+from+m&epoch=ns
    answer: match ,(\d+)\]
allow: needs-restart
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
