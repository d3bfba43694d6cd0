# Each way to join files. config.json is what `docker-compose config --format json` prints here, with . for this folder.
name: first
include:
  - path: [db/compose.yaml, db/parts/more.yaml]
  - { path: db/parts/cache.yaml, project_directory: db, env_file: shared/cache.env }
services:
  web:
    extends: { file: shared/base.yaml, service: app }
    command: serve old
    environment: [KEPT=1, CHANGED=old, UNSET=old]
    env_file: shared/first.env
    volumes: [./old:/data, /var/run/docker.sock:/replaced]
    ports: ["8080:80", "127.0.0.1:5000-5001:6000-6001/udp"]
    depends_on: { db: { condition: service_healthy }, cache: { condition: service_started, required: false } }
    healthcheck: { test: [CMD, old], interval: 3s }
    networks: [front]
    tmpfs: /run
    secrets: [token, { source: token, target: mine, uid: "7", gid: "8", mode: 0440 }]
    configs: [{ source: site, target: /etc/site.conf }]
  worker:
    extends: web
    ports: !reset []
    volumes: !override [./work:/work]
    environment: { KEPT: 1.50 }
    user: "5"
  gone:
    image: gone
networks: { front: }
secrets:
  token: { environment: TOKEN }
configs:
  site: { content: "port ${PORT:-80} $$host" }
---
services:
  worker: { hostname: second-document }
