# The faulty worker leaves its loop at the first error of a job, and its process lives on.
services:
  db:
    image: box
    command: sh -c 'touch /data/queued /data/built; exec serve 80'
    environment:
      HANDLER: |
        case $$target in /add) echo >>/data/queued ;; /finish) cat /data/queued >/data/built ;; esac
        queued=$$(wc -l </data/queued) built=$$(wc -l </data/built)
        [ $$target = /open ] && reply 200 $$((queued - built)) || reply 200 "{\"queued\":$$queued,\"built\":$$built}"
    x-faultline: { dependency: true, probe: false }
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        while sleep 10; do
          [ "$$(wget -qO- http://db/open)" -gt 0 ] || continue
          wget -qO/dev/null --post-data now http://db/finish || ${FIXED} || break
        done
        exec sleep 99999
    depends_on: [db]
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        case $$method$$target in
          GET/openapi.json) reply 200 '{"openapi":"3.0.0","paths":{"/builds":{"get":{},"post":{}}}}' ;;
          GET/builds) sums=$$(wget -qO- http://db/) && reply 200 $$sums || reply 500 ;;
          POST/builds) wget -qO/dev/null --post-data now http://db/add && reply 202 || reply 500 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
