# Runs a MariaDB server with Galera, and starts it again when it gives up, as systemd does: sh node.sh mariadbd 10.0.0.2 my.cnf OPTIONS
program=$1 address=$2 config=$3 recovery=$PWD/recovery.py
shift 3

# Galera's copies with rsync do not work as root.
[ "$(id -u)" != 0 ] || user="setpriv --reuid=mysql --regid=mysql --clear-groups"
install -m 644 "$config" /tmp/my.cnf
cd /tmp
$user mkdir -p data
server="$user $program --defaults-file=/tmp/my.cnf --wsrep-on --wsrep-node-address=$address $*"
while true; do
    if [ "$address" = 10.0.0.1 ] && [ ! -f data/gvwstate.dat ] && [ ! -d data/test ]; then
        rm -rf data/*
        $user mkdir data/mysql
        start=--wsrep-new-cluster
    elif [ -f data/ibdata1 ]; then
        # After a crash only InnoDB knows the last transaction. galera_recovery does the same.
        start=$($server --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: */--wsrep-start-position=/p')
    else
        # New servers that call each other at the same moment can need ten seconds to join.
        sleep $((${address##*.} - 1))
    fi
    $server $start &
    if [ "${start%=*}" = --wsrep-start-position ] && python3 "$recovery" $! "$start"; then
        kill -9 $!
        wait
        rm -f data/gvwstate.dat
        $user sed -i 's/safe_to_bootstrap: 0/safe_to_bootstrap: 1/' data/grastate.dat
        $server $start --wsrep-new-cluster &
    fi
    wait
    start=
    sleep 1
done
