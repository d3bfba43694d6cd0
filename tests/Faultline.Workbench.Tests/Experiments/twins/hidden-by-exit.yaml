# The application has no restart policy, and a restart loses its numbers.
services:
  db: { image: box }
  app:
    image: box
    command:
      - sh
      - -c
      - |
        ${FIXED} && touch /data/numbers || : >/data/numbers
        serve 80 & while sleep 2; do wget -qO/dev/null http://db/ || ${FIXED} || exit 1; done
    environment:
      HANDLER: |
        [ $$method = GET ] || echo $$body >>/data/numbers; reply 200 "$$(cat /data/numbers)"
    depends_on: [db]
  job:
    image: box
    command:
      - sh
      - -c
      - |
        sleep 60
x-faultline: { clients: { add: 'POST http://app/ {value}', read: 'GET http://app/' } }
