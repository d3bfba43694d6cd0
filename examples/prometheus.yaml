# The write-ahead log secures new samples against crashes: https://prometheus.io/docs/prometheus/latest/storage/
nodes:
  command: >
    prometheus --config.file prometheus.yml --storage.tsdb.path data --web.enable-remote-write-receiver
    --storage.tsdb.min-block-duration 5s --storage.tsdb.max-block-duration 1m
  files:
    prometheus.yml: "storage: { tsdb: { out_of_order_time_window: 1h } }"
  ready: http://localhost:9090/-/ready
clients:
  count: 2
  add: echo m{value} {value} | promtool push metrics http://{node}:9090/api/v1/write
  read: # The range includes the future, where a clock that is set back leaves the samples.
    request: GET http://{node}:9090/api/v1/query?query=last_over_time(m{value}[2d]%20offset%20-1d)
    answer: json data.result.*.value.1
faults: crash,io-error,disk-full,slow-disk
for: 30s
