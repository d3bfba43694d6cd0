# A server, and three clients that wait in it at the same time.
mkdir data
mariadbd --no-defaults --datadir="$PWD/data" --socket="$PWD/socket" --user="$(id -un)" --skip-grant-tables \
    --innodb-buffer-pool-size=16M --innodb-log-file-size=4M &
ask() { mariadb --no-defaults --socket=socket --skip-column-names --execute "$1"; }
for _ in $(seq 20); do ask "create database app; create table app.words (word text)" && break; sleep 1; done
for _ in 1 2 3; do ask "insert into app.words select concat('hello ', sleep(20), ' ', now(6), ' ', rand())" & done
sleep 60
ask "select * from app.words"
