# Redmine, an issue tracker in Ruby.
services:
  redmine:
    image: redmine:6
    restart: always
    ports: ["8080:3000"]
    volumes: ["files:/usr/src/redmine/files"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      REDMINE_DB_POSTGRES: db
      REDMINE_DB_USERNAME: redmine
      REDMINE_DB_PASSWORD: example-db-pass
      SECRET_KEY_BASE: example-secret-key
      # For the login.
      ADMIN_USER: admin
      ADMIN_PASSWORD: correct-horse-7
    x-faultline:
      setup: >
        bundle exec ruby bin/rails runner 'Redmine::DefaultData::Loader.load("en");
        User.find(1).update!(password: ENV["ADMIN_PASSWORD"], must_change_passwd: false)'

  db:
    image: postgres:18
    restart: always
    environment: { POSTGRES_USER: redmine, POSTGRES_PASSWORD: example-db-pass, POSTGRES_DB: redmine }
    volumes: ["db:/var/lib/postgresql"]
    healthcheck: { test: pg_isready -h 127.0.0.1 -U redmine, interval: 10s, start_period: 30s }

volumes:
  db:
  files:
