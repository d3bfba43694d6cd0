# Starts a server of a Redis Cluster: sh node.sh redis-server 2
# The first start writes what `redis-cli --cluster create` would leave: n1 to n3 are masters, and n4 to n6 their replicas.
if [ ! -f nodes.conf ]; then
    for number in 1 2 3 4 5 6; do
        printf '%040d 10.0.0.%d:6379@16379 ' $number $number
        [ $number != "$2" ] || printf myself,
        if [ $number -le 3 ]; then
            echo "master - 0 0 $number connected $(((number - 1) * 16384 / 3))-$((number * 16384 / 3 - 1))"
        else
            printf 'slave %040d 0 0 %d connected\n' $((number - 3)) $((number - 3))
        fi
    done >next.conf
    echo "vars currentEpoch 3 lastVoteEpoch 0" >>next.conf
    sync && mv next.conf nodes.conf && sync
fi

# Redis refuses a log whose end a power loss has damaged. Its documents advise this repair.
[ ! -d appendonlydir ] || echo y | "${1%-server}-check-aof" --fix appendonlydir/appendonly.aof.manifest
exec "$1" --bind 0.0.0.0 --protected-mode no --save "" --appendonly yes --appendfsync always --repl-diskless-sync-delay 0 \
    --cluster-enabled yes --cluster-node-timeout 2000
