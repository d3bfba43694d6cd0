# Sentinels that can reach each other agree on one primary: https://valkey.io/topics/sentinel/
# A failover may lose writes, so a write counts here only when all three servers have synced it.
nodes:
  - count: 3
    command: valkey-server valkey.conf
    files:
      valkey.conf: "protected-mode no\nappendonly yes\nappendfsync always\nrepl-diskless-sync-delay 0\n"
    ready: port 6379
    setup: test {name} = n1 || { valkey-cli replicaof n1 6379 && valkey-cli config rewrite; }
    actions:
      rewrite: valkey-cli bgrewriteaof
  - name: sentinel
    count: 3
    command: valkey-server sentinel.conf --sentinel
    files:
      sentinel.conf: |
        sentinel resolve-hostnames yes
        sentinel monitor main n1 6379 2
        sentinel down-after-milliseconds main 1000
        sentinel failover-timeout main 5000
    ready: port 26379
    actions:
      failover: valkey-cli -e -p 26379 sentinel failover main coordinated
setup: sleep 12 # The sentinels look for replicas every 10 s.
clients:
  count: 2
  pause: 1s
  files:
    add: | # Arguments: the number of a sentinel, a key and a value.
      set -- $2 $3 $(valkey-cli -h sentinel$1 -p 26379 sentinel get-master-addr-by-name main)
      test "$(printf "sadd $1 $2\nwaitaof 1 2 1000\n" | valkey-cli --csv -h $3)" = "$(printf '1\n1,2')"
  add: sh add $((1 + {value} % 3)) set {value}
  read: valkey-cli -h {node} smembers set
finally: for i in 1 2 3; do until sh add $i final $(date +%s%N); do sleep 3; done; done
faults: crash,partition,pause,clock-jump
for: 20s
