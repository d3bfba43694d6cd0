#!/bin/sh
# Starts PostgreSQL. `./postgres.sh init` makes its data once, outside the simulator.
for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
[ "$(id -u)" != 0 ] || as="setpriv --reuid=postgres --regid=postgres --clear-groups"
if [ "$1" = init ]; then
    chmod 755 . && mkdir pg && { [ -z "$as" ] || chown postgres pg; }
    $as initdb -D pg -U postgres -A trust --no-locale -E UTF8 --wal-segsize 1 -N >/dev/null
    echo 'host all all all trust' >>pg/pg_hba.conf
    exec $as postgres --single -F -D pg -c exit_on_error=on postgres <designs.sql >/dev/null
fi
rm -f pg/postmaster.pid
exec $as postgres -D pg -h '*' -k '' -c shared_buffers=2MB -c autovacuum=off -c bgwriter_delay=10s \
    -c wal_writer_delay=10s -c recovery_init_sync_method=syncfs
