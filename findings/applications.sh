# shellcheck shell=bash
# Shared by the scripts for web applications, besides harness.sh. Its functions are for trials.

for directory in /usr/lib/postgresql/*/bin; do PATH=$PATH:$directory; done

# Usage: unprivileged COMMAND... Some servers refuse to run as root.
unprivileged() { unshare --user --map-user=65534 --map-group=65534 "$@"; }

# Usage: sql STATEMENTS
sql() { psql -XqAt -h 127.0.0.1 -U postgres -c "$1"; }

start_postgres() {
    unprivileged initdb -D pg -U postgres -A trust -E UTF8 --no-locale --no-sync >/dev/null
    unprivileged postgres -D pg -k "" >postgres.log 2>&1 &
    await sql "SELECT 1"
}

# Usage: has_locks TABLE COUNT. Counts the locks that writers hold or wait for.
has_locks() {
    local modes="'ShareLock', 'RowExclusiveLock'"
    [ "$(sql "SELECT count(*) FROM pg_locks WHERE relation = '$1'::regclass AND mode IN ($modes)")" -ge "$2" ]
}

# Usage: twice TABLE COMMAND... Runs the command twice: in the control one after the other, and otherwise at once.
# A lock on the table delays their writes until both have got that far, as a slow database would.
twice() {
    local first second
    if is_control; then
        "${@:2}"
        "${@:2}"
        return
    fi

    { echo "BEGIN; LOCK $1 IN SHARE MODE;" && await has_locks "$1" 3; } | psql -Xq -h 127.0.0.1 -U postgres &
    await has_locks "$1" 1
    "${@:2}" &
    first=$!
    "${@:2}" &
    second=$!
    wait $first $second
}

# Usage: status REQUEST... Prints only the status of a request that ends in options for curl.
status() { "$@" -o /dev/null -w 'status %{http_code}\n'; }

# Usage: gitea_api METHOD PATH [OPTION...]
gitea_api() { curl -sS -u boss:correct-horse-7 -X "$1" "127.0.0.1:3000/api/v1$2" "${@:3}"; }

start_gitea() {
    start_postgres
    export USER=nobody GITEA_WORK_DIR=$PWD
    mkdir -p custom/conf
    printf '%s\n' '[database]' DB_TYPE=postgres NAME=postgres USER=postgres HOST=127.0.0.1 \
        '[security]' INSTALL_LOCK=true '[cron.update_checker]' ENABLED=false >custom/conf/app.ini
    unprivileged gitea web >gitea.log 2>&1 &
    await curl -f 127.0.0.1:3000
    unprivileged gitea admin user create --admin --username boss --password correct-horse-7 \
        --email boss@example.com >/dev/null
}
