# MLflow, a tracking server and model registry in Python.
services:
  mlflow:
    image: mlflow:3.10.1
    pull_policy: never
    restart: always
    command: mlflow server --host 0.0.0.0 --port 5000 --artifacts-destination /artifacts
    ports: ["5000:5000"]
    volumes: ["artifacts:/artifacts"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      MLFLOW_BACKEND_STORE_URI: postgresql+psycopg2://mlflow:example-db-pass@db:5432/mlflow
      MLFLOW_DISABLE_TELEMETRY: "true"

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: mlflow, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: mlflow }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U mlflow, interval: 10s, start_period: 30s }

volumes:
  db:
  artifacts:
