# $1 servers elect a leader, and $2 clients write ten keys each, in one transaction.
all=$(for i in $(seq "$1"); do echo "n$i=http://127.0.0.1:700$i"; done | paste -s -d ,)
for i in $(seq "$1"); do
    etcd --name "n$i" --data-dir "n$i" --initial-cluster "$all" --log-level error \
        --listen-peer-urls "http://127.0.0.1:700$i" --initial-advertise-peer-urls "http://127.0.0.1:700$i" \
        --listen-client-urls "http://127.0.0.1:800$i" --advertise-client-urls "http://127.0.0.1:800$i" &
done
sleep 5
for client in $(seq "$2"); do
    { echo; for key in $(seq 10); do echo "put $client-$key hello"; done; echo; echo; } | etcdctl --endpoints=127.0.0.1:8001 txn >/dev/null &
done
sleep 5
etcdctl --endpoints="127.0.0.1:800$1" get --prefix "" --limit 3
