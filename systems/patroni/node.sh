# Starts etcd and Patroni on one machine, and Patroni starts PostgreSQL: sh node.sh patroni n2 10.0.0.2 true
# etcd ends after an error of its disk, and starts again as under systemd.
while true; do
    etcd --name "$2" --data-dir etcd --log-level error --logger zap --pre-vote --heartbeat-interval 200 \
        --listen-peer-urls "http://$3:2380" --initial-advertise-peer-urls "http://$3:2380" \
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$3:2379" \
        --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380
    sleep 1
done &
cat >/tmp/patroni.yml <<END
scope: main
name: $2
restapi: { listen: "$3:8008", connect_address: "$3:8008" }
etcd3: { hosts: "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379" }
watchdog: { mode: "off" }
bootstrap:
  dcs:
    ttl: 7
    loop_wait: 1
    retry_timeout: 3
    synchronous_mode: $4
    synchronous_mode_strict: $4
    postgresql: { use_pg_rewind: true }
  initdb: [{ encoding: UTF8 }, { locale: C }, { wal-segsize: "1" }]
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $3:5432
  data_dir: /tmp/data
  pgpass: /tmp/pgpass
  basebackup: [{ checkpoint: fast }]
  authentication: { superuser: { username: postgres }, replication: { username: replicator, password: none } }
  pg_hba: ["host all,replication all all trust"]
  parameters: { unix_socket_directories: "", shared_buffers: 16MB, wal_retrieve_retry_interval: 200ms }
END

# etcd has a leader by then, and n1 becomes the first primary, so that scenarios can name it.
[ -d /tmp/data ] || if [ "$2" = n1 ]; then sleep 4; else sleep 6; fi

# PostgreSQL refuses to run as root.
[ "$(id -u)" != 0 ] || user="setpriv --reuid=postgres --regid=postgres --clear-groups"
cd /tmp

# Patroni can end when it reaches no etcd. Debian's systemd unit starts it again, too.
while true; do
    $user "$1" /tmp/patroni.yml
    sleep 1
done
