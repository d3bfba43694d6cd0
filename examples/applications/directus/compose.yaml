# Directus, a headless content management system in TypeScript. Version 12 ignores TELEMETRY without a license.
services:
  directus:
    image: directus/directus:11.17.4
    restart: always
    ports: ["8055:8055"]
    volumes: ["uploads:/directus/uploads"]
    depends_on: { db: { condition: service_healthy }, cache: { condition: service_healthy } }
    environment:
      SECRET: example-secret-key-of-32-characters
      DB_CLIENT: pg
      DB_HOST: db
      DB_PORT: "5432"
      DB_DATABASE: directus
      DB_USER: directus
      DB_PASSWORD: example-db-pass
      CACHE_ENABLED: "true"
      CACHE_AUTO_PURGE: "true"
      CACHE_STORE: redis
      REDIS: redis://cache:6379
      ADMIN_EMAIL: admin@example.com
      ADMIN_PASSWORD: correct-horse-7
      TELEMETRY: "false"

  cache:
    image: redis:8
    restart: always
    healthcheck: { test: redis-cli ping, interval: 10s }

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: directus, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: directus }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U directus, interval: 10s, start_period: 30s }

volumes:
  db:
  uploads:
