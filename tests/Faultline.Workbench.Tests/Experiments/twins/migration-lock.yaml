# The app locks db while it migrates. Only the fixed one takes over a lock that it has left behind.
services:
  db:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        case $$target in /lock) mkdir /data/lock ;; /unlock) rm -r /data/lock ;; esac && reply 200 || reply 409
    healthcheck: { test: 'wget -qO- http://db/', interval: 1s }
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    command:
      - sh
      - -ec
      - |
        db() { wget -qO/dev/null --post-data now http://db/$$1; }
        db lock || ${FIXED}; db migrate; db unlock; exec httpd -f -h /www
    healthcheck: { test: 'wget -qO- http://app/', interval: 5s }
    depends_on: { db: { condition: service_healthy } }
    restart: always
