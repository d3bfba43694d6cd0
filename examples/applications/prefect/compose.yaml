# Prefect, a workflow orchestrator in Python. The server runs its background services itself.
services:
  server:
    image: prefecthq/prefect:3-latest
    restart: always
    command: prefect server start --host 0.0.0.0 --analytics-off
    ports: ["4200:4200"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      PREFECT_API_DATABASE_CONNECTION_URL: postgresql+asyncpg://prefect:example-db-pass@db:5432/prefect
      DO_NOT_TRACK: "1"

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: prefect, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: prefect }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U prefect, interval: 10s, start_period: 30s }

volumes:
  db:
