# Miniflux, a feed reader in Go.
services:
  miniflux:
    image: miniflux/miniflux:latest
    restart: always
    ports: ["8080:8080"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      DATABASE_URL: postgres://miniflux:example-db-pass@db/miniflux?sslmode=disable
      RUN_MIGRATIONS: "1"
      CREATE_ADMIN: "1"
      ADMIN_USERNAME: admin
      ADMIN_PASSWORD: correct-horse-7

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: miniflux, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: miniflux }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U miniflux, interval: 10s, start_period: 30s }

volumes:
  db:
