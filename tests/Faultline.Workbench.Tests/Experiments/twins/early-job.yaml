# The faulty app tells the worker of a build before db has it. The worker begins a second later, and finds nothing.
services:
  db:
    image: box
    command: sh -c 'touch /data/queued /data/built; exec serve 80'
    environment:
      HANDLER: |
        case $$target in /add) echo >>/data/queued ;; /finish) cat /data/queued >/data/built ;; esac
        reply 200 "{\"queued\":$$(wc -l </data/queued),\"built\":$$(wc -l </data/built)}"
    x-faultline: { dependency: true, probe: false }
  worker:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        (sleep 1; wget -qO- --post-data now http://db/finish) >/dev/null 2>&1 &
        reply 202
    x-faultline: { probe: false }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        post() { wget -qO/dev/null --post-data now http://$$1; }
        case $$method$$target in
          GET/openapi.json) reply 200 '{"openapi":"3.0.0","paths":{"/builds":{"get":{},"post":{}}}}' ;;
          GET/builds) sums=$$(wget -qO- http://db/) && reply 200 $$sums || reply 500 ;;
          POST/builds)
            if ${FIXED}; then post db/add && post worker/run; else post worker/run && post db/add; fi &&
              reply 202 || reply 500 ;;
          *) reply 404 ;;
        esac
    depends_on: [db, worker]
