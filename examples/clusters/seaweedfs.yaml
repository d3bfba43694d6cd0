# An upload succeeds only when all of its replicas have it: https://github.com/seaweedfs/seaweedfs/wiki/Replication
nodes:
  - name: master
    count: 3
    command: >
      weed master -mdir . -ip {name} -peers master1:9333,master2:9333,master3:9333 -defaultReplication 001
      -volumeSizeLimitMB 16 -telemetry=false
    ready: port 19333
  - name: volume
    count: 3
    command: weed volume -dir . -ip {name} -max 4 -master master1:9333,master2:9333,master3:9333
    ready: port 18080
  - name: filer
    command: weed filer -ip {name} -master master1:9333,master2:9333,master3:9333
    ready: port 8888
    files:
      admin: | # One shell at a time: others would only wait for its lock.
        printf 'lock\n%s\nunlock\n' "$*" | flock -n admin weed shell -master master1:9333,master2:9333,master3:9333
    actions:
      vacuum: sh admin volume.vacuum -garbageThreshold 0
      replicate: sh admin volume.fix.replication -apply
      balance: sh admin volume.balance -apply
# A new master creates its volumes only after some seconds.
setup: sleep 12 && curl -fsS --retry 30 --retry-all-errors --retry-delay 1 -X PUT -d 0 filer:8888/first
clients:
  count: 2
  pause: 1s
  add: PUT http://filer:8888/set/{value} {value}
  read: GET http://filer:8888/set/{value}
faults: crash,partition,pause,clock-jump
