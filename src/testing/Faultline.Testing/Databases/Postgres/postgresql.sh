# Fills the folder $1 with the data of a new PostgreSQL server, whose programs are in $2.
"$2/initdb" -D "$1" -U postgres --auth=trust --no-sync --encoding=UTF8 --locale=C --wal-segsize=1 >/dev/null
echo 'host all all all trust' >>"$1/pg_hba.conf"
cat >>"$1/postgresql.conf" <<'END'
listen_addresses = '*'
unix_socket_directories = ''
max_connections = 200
shared_buffers = 16MB
# Each start fills the tables of locks. They have room for as many as with the default of 100 connections.
max_locks_per_transaction = 32
max_pred_locks_per_transaction = 32
max_pred_locks_per_relation = 32
timezone = 'UTC'
log_timezone = 'UTC'
autovacuum = off
max_files_per_process = 64
max_logical_replication_workers = 0
jit = off
END

# After a crash the server syncs a thousand files one by one. From version 14 on, one call can do that.
sed -i 's/^#recovery_init_sync_method.*/recovery_init_sync_method = syncfs/' "$1/postgresql.conf"
