# Starts a ZooKeeper server: sh node.sh /usr/share/zookeeper/bin/zkServer.sh 1 zoo.cfg
mkdir -p data log
echo "$2" >data/myid
export ZOO_LOG_DIR=$PWD/log ZOO_LOG4J_PROP=WARN,CONSOLE JMXDISABLE=true
exec bash "$1" start-foreground "$(realpath "$3")"
