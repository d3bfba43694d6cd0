# A server, and three clients that wait in it at the same time. It refuses to run as root.
[ "$(id -u)" != 0 ] || { chown postgres . && exec setpriv --reuid=postgres --regid=postgres --clear-groups bash "$0"; }
PATH=$(printf '%s:' /usr/lib/postgresql/*/bin)$PATH
initdb -D data -U postgres --no-sync --wal-segsize=1 >/dev/null
postgres -D data -k "" -p 7000 &
ask() { psql -X -t -h 127.0.0.1 -p 7000 -U postgres -c "$1"; }
for _ in $(seq 20); do ask "create table words (word text)" && break; sleep 1; done
for _ in 1 2 3; do ask "insert into words select concat('hello ', pg_sleep(600), clock_timestamp(), ' ', random())" & done
sleep 700
ask "select * from words"
