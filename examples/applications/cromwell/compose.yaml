# Cromwell, a workflow engine in Scala.
services:
  cromwell:
    image: broadinstitute/cromwell:89
    restart: always
    command: server
    ports: ["8000:8000"]
    volumes: ["executions:/cromwell-executions"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      JAVA_OPTS: >-
        -Ddatabase.profile=slick.jdbc.PostgresProfile$$ -Ddatabase.db.driver=org.postgresql.Driver
        -Ddatabase.db.url=jdbc:postgresql://db/cromwell -Ddatabase.db.user=cromwell
        -Ddatabase.db.password=example-db-pass

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: cromwell, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: cromwell }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U cromwell, interval: 10s, start_period: 30s }

volumes:
  db:
  executions:
