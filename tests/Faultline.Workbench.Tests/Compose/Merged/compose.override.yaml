name: merged
services:
  web:
    command: [serve, new]
    entrypoint: null
    environment: { CHANGED: new, UNSET: , ADDED: "${TOKEN}" }
    env_file: [{ path: shared/raw.env, format: raw }, shared/first.env]
    volumes: [{ type: bind, source: ./new, target: /data }, ./socket:/replaced]
    ports: ["8080:80", { target: 443, published: "8443" }, "9000"]
    depends_on: [db]
    healthcheck: { test: new }
    networks: { front: { aliases: [www] }, default: }
    tmpfs: [/tmp]
    secrets: [key]
  worker:
    user: !reset null
    depends_on: !override [web]
  db:
    volumes: [./top:/top]
  gone: !reset null
secrets:
  key: { file: key.txt }
