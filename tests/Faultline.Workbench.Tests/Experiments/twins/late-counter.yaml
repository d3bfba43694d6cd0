# A worker applies acknowledged increments. The faulty one skips those that came while it was down.
services:
  db:
    image: box
    command:
      - sh
      - -c
      - |
        touch /data/asked; echo 0 >/data/count; exec serve 80
    environment:
      HANDLER: |
        case $$target in
          /increment) echo >>/data/asked ;;
          /apply) wc -l </data/asked >/data/new; mv /data/new /data/count ;;
          /skip) seq $$(cat /data/count) >/data/asked ;;
        esac
        reply 200 $$(cat /data/count)
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        mkdir /data/started || ${FIXED} || wget -qO/dev/null http://db/skip
        while sleep 5; do wget -qO/dev/null http://db/apply; done
    depends_on: [db]
x-faultline: { clients: { count: 1, increment: 'POST http://db/increment', read: 'GET http://db/count' } }
