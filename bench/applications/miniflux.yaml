nodes:
  - name: db
    command: ./postgres.sh
    ready: output ready to accept connections
    dependency: true
    restart: always
  - name: miniflux
    command: bin/miniflux
    environment:
      DATABASE_URL: postgres://postgres@db/postgres?sslmode=disable
      LISTEN_ADDR: 0.0.0.0:8080
      RUN_MIGRATIONS: "1"
      CREATE_ADMIN: "1"
      ADMIN_USERNAME: boss
      ADMIN_PASSWORD: correct-horse-7
    after: [db]
    restart: always
variables: fixed
