# Starts a RabbitMQ server: bash node.sh /usr/lib/rabbitmq/bin/rabbitmq-server n2 pause_minority quorum 50000

# The Erlang that belongs to this RabbitMQ: in a folder above its script, or else the machine's.
prefix=$(realpath "$1")
until [ -z "$prefix" ] || [ -x "$prefix/lib/erlang/bin/erl" ]; do prefix=${prefix%/*}; done
erlang=${prefix:-/usr}/lib/erlang
PATH=$erlang/bin:$PATH

# RabbitMQ 4 does not start with a policy for mirrored queues.
[ "$4" = mirrored ] && cp definitions.json used.json || grep -v ha-mode definitions.json >used.json
cat >rabbitmq.config <<END
[{kernel, [{net_ticktime, 4}]},
 {ra, [{wal_max_size_bytes, $5}]},
 {rabbit, [{cluster_nodes, {[rabbit@n1], disc}},
           {cluster_partition_handling, $3},
           {load_definitions, "$PWD/used.json"},
           {dead_letter_worker_publisher_confirm_timeout, 4000},
           {loopback_users, []},
           {disk_free_limit, 0}]}].
END

# Erlang looks for each module in a hundred folders, and hands each look to another thread: half a million system calls. So all modules
# get links in one folder that comes first, and RabbitMQ gets no plugins, whose folders it would put before that one.
if [ ! -f prepared ]; then
    rm -rf modules plugins
    plugins=$(dirname "$(realpath "$1")")/../plugins
    mkdir modules plugins
    ln -sf "$plugins"/*/ebin/*.beam "$erlang"/lib/*/ebin/*.beam modules
    ln -s "$plugins"/rabbit-* plugins

    # RabbitMQ compiles each module that a library lists, to see whether it has a step of the start. Only its own ones have. With empty
    # lists the others are compiled when they are used. Khepri, the store of version 4, needs its lists.
    cp "$plugins"/*/ebin/*.app "$erlang"/lib/*/ebin/*.app modules
    rm -f modules/{rabbit*,khepri*,horus}.app
    sed -i -z -E 's/\{modules,[^]]*\]/{modules, []/' modules/*.app

    # After a power loss, all of this is there or is made again.
    sync && touch prepared
fi
export RABBITMQ_SERVER_CODE_PATH="$PWD/modules" RABBITMQ_PLUGINS_DIR="$PWD/plugins" RABBITMQ_ENABLED_PLUGINS_FILE="$PWD/enabled"
export HOME="$PWD" RABBITMQ_NODENAME="rabbit@$2" RABBITMQ_CONFIG_FILE="$PWD/rabbitmq.config" RABBITMQ_MNESIA_BASE="$PWD/data"
export RABBITMQ_LOGS=- RABBITMQ_LOG_BASE="$PWD" RABBITMQ_CONF_ENV_FILE=/none
export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-setcookie faultline"
ulimit -n 1024

# A new server that cannot join the first one would form a cluster of its own.
until [ "$2" = n1 ] || [ -d data ] || : 2>/dev/null </dev/tcp/n1/5672; do sleep 0.5; done

# A server gives up if it loses the others while it starts. Debian's systemd unit starts it again, too.
while true; do
    "$1"
    sleep 1
done
