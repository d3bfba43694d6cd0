# Gitea, a Git forge in Go.
services:
  gitea:
    image: gitea/gitea:1.25-rootless
    restart: always
    ports: ["3000:3000"]
    volumes: ["data:/var/lib/gitea"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      GITEA__database__DB_TYPE: postgres
      GITEA__database__HOST: db:5432
      GITEA__database__NAME: gitea
      GITEA__database__USER: gitea
      GITEA__database__PASSWD: example-db-pass
      GITEA__cron_0X2E_update_checker__ENABLED: "false"
      # For the login. Each request carries the password, so the default hash would be most of the work.
      GITEA__security__INSTALL_LOCK: "true"
      GITEA__security__PASSWORD_HASH_ALGO: pbkdf2$$100$$50
      ADMIN_USER: boss
      ADMIN_PASSWORD: correct-horse-7
    x-faultline:
      setup: gitea admin user create --admin --username boss --password $$ADMIN_PASSWORD --email boss@example.com

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: gitea, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: gitea }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U gitea, interval: 10s, start_period: 30s }

volumes:
  db:
  data:
