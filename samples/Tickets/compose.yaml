# A ticket office with three planted bugs of recovery. compose.fixed.yaml fixes them.
name: tickets

x-app: &app
  build: .
  environment:
    # Without these timeouts, a query on a dead connection would wait for 15 minutes or more.
    DATABASE: >-
      host=db user=postgres password=secret connect_timeout=3
      tcp_user_timeout=10000 keepalives_idle=30 keepalives_interval=5 keepalives_count=2
  depends_on:
    db: { condition: service_healthy }
    redis: { condition: service_started }

services:
  proxy:
    image: nginx:1.22
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro
    ports: ["8080:80"]
    restart: unless-stopped
    depends_on: [api]

  api:
    <<: *app
    command: python3 -u api.py
    expose: [8000]
    restart: unless-stopped

  worker:
    <<: *app
    command: python3 -u worker.py

  db:
    image: postgres:15
    environment:
      POSTGRES_PASSWORD: secret
    volumes:
      - tickets:/var/lib/postgresql/data
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U postgres
      interval: 5s
      retries: 12
    restart: unless-stopped

  redis:
    image: redis:7
    command: redis-server --save "" --protected-mode no --hz 1
    restart: unless-stopped

volumes:
  tickets:
