# shellcheck shell=bash
# Starts Gitea in a trial. It needs applications.sh.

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
