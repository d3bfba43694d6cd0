#!/bin/sh
# Starts PostgreSQL on the data that `prepare` has made.
for bin in /usr/lib/postgresql/*/bin; do PATH=$bin:$PATH; done
[ "$(id -u)" != 0 ] || set -- setpriv --reuid=postgres --regid=postgres --clear-groups
rm -f pg/postmaster.pid
exec "$@" postgres -D pg -h '*' -k /tmp
