# With fsync=true, a volume server flushes an upload to its disk before it responds:
# https://github.com/seaweedfs/seaweedfs/wiki/Volume-Server-API
nodes:
  command: weed server -dir . -ip {name} -ip.bind 0.0.0.0 -master.volumeSizeLimitMB 16 -volume.max 1
  ready: http://localhost:8080/status
  actions:
    vacuum: curl -fsS localhost:9333/vol/vacuum?garbageThreshold=0
setup: curl -fsS --retry 30 --retry-all-errors --retry-delay 1 n1:9333/vol/grow?count=1
clients:
  count: 2
  add: PUT http://{node}:8080/1,{value}c0ffee00?fsync=true {value}
  read: GET http://{node}:8080/1,{value}c0ffee00
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
recovery: 2m # It checks only once a minute whether a full disk has space again.
