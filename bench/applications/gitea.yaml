nodes:
  - name: db
    command: ./postgres.sh
    ready: output ready to accept connections
    dependency: true
    restart: always
  - name: gitea
    command: bin/gitea web --config "$PWD/app.ini"
    environment: { ADMIN_USER: boss, ADMIN_PASSWORD: correct-horse-7 }
    files:
      app.ini: |
        RUN_MODE = prod
        WORK_PATH = /tmp/gitea
        [database]
        DB_TYPE = postgres
        HOST = db:5432
        NAME = postgres
        USER = postgres
        [security]
        INSTALL_LOCK = true
        ; Each request has the password, so the default of 50,000 iterations would be most of the work.
        PASSWORD_HASH_ALGO = pbkdf2$100$50
        [server]
        DISABLE_SSH = true
        OFFLINE_MODE = true
        [cron.update_checker]
        ENABLED = false
    setup: >
      bin/gitea admin user create --config "$PWD/app.ini" --admin --username $ADMIN_USER --password $ADMIN_PASSWORD
      --email boss@example.com
    ready: port 3000
    after: [db]
    restart: always
variables: fixed
