# The app is correct, and has a lock, a cache and a job. It has a memory error when two requests overlap, when it gets
# its stop signal, when it starts again, and when its migration has to wait. Each VERSION is the same.
services:
  db:
    image: box
    command: sh -c 'touch /data/likes; exec serve 80'
    environment:
      HANDLER: |
        [ $$target != /add ] || echo >>/data/likes
        reply 200 "{\"likes\":$$(wc -l </data/likes)}"
    x-faultline: { dependency: true, probe: false }
  cache:
    image: box
    command: nc -ll -p 6379 -e sh -c 'read -r _; printf "+OK\r\n"'
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    deploy: { replicas: 1 }
    command:
      - sh
      - -c
      - |
        crash() { sh -c 'kill -SEGV $$$$'; }
        mkdir /data/started || crash
        start=$$(date +%s)
        wget -qO/dev/null --post-data now http://db/migrate
        [ $$(($$(date +%s) - start)) -lt 2 ] || crash
        trap 'crash; sleep 1; exit' TERM
        serve 80 & wait
    environment:
      HANDLER: |
        post() { wget -qO/dev/null --post-data 1 http://db/$$1; }
        cache() { printf '*3\r\n$$3\r\nSET\r\n$$5\r\nlikes\r\n$$1\r\n%s\r\n' $$1 | nc cache 6379 >/dev/null; }
        [ $$target != /likes ] || mkdir /tmp/busy || sh -c 'kill -SEGV $$$$'
        case $$method$$target in
          GET/openapi.json) reply 200 '{"openapi":"3.0.0","paths":{"/likes":{"get":{},"post":{}}}}' ;;
          GET/likes) likes=$$(wget -qO- http://db/); cache 1; rm -r /tmp/busy; reply 200 $$likes ;;
          POST/likes)
            post lock; post add; cache 0; rm -r /tmp/busy
            (sleep 1; post notify) </dev/null >/dev/null 2>&1 &
            reply 200 ;;
          *) reply 404 ;;
        esac
    healthcheck: { test: 'wget -qO- http://app/openapi.json', interval: 5s }
    volumes: [/data]
    depends_on: [db, cache]
