# The health check of app never asks db. The faulty proxy takes turns. The fixed one then tries the other replica.
services:
  db:
    image: box
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    command: serve 80
    deploy: { replicas: 2 }
    environment:
      HANDLER: |
        printf 'GET / HTTP/1.1\r\nHost: db\r\n\r\n' | nc -w 1 db 80 | read -r _ && reply 200 '{}' || reply 500
    healthcheck: { test: [CMD, "true"] }
    x-faultline: { probe: false }
    depends_on: [db]
  proxy:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        ask() { wget -qO/dev/null http://app-$$1$$target; }
        echo >>/data/turns; turn=$$(($$(wc -l </data/turns) % 2))
        ask $$((turn + 1)) || { ${FIXED} && ask $$((2 - turn)); } && reply 200 '{}' || reply 502
    depends_on: [app]
