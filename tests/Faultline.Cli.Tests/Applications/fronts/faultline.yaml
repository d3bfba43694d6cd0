variables: fixed
options:
  start:
    default: server.mjs react
    summary: The arguments of Node.js
  twin:
    default: faulty
    values: [faulty, fixed]
    summary: Whether a vote is atomic
nodes:
  - { name: redis, dependency: true, command: redis-server --protected-mode no }
  - name: web
    after: [redis]
    command: sh -c "exec node {start}"
    restart: always
    environment: { TWIN: "{twin}", NEXT_TELEMETRY_DISABLED: "1" }
