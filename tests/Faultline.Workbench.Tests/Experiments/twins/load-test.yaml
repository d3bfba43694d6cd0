# Only a load test uses the page that breaks, and it exits with 0 whatever it gets.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        [ $$target != / ] || { reply 200 home; exit; }
        ! ${FIXED} || rm -f /tmp/lost
        wget -qO/dev/null http://db/ || touch /tmp/lost
        if [ -e /tmp/lost ]; then reply 500; else reply 200 ok; fi
    depends_on: [db]
  load:
    image: box
    command:
      - sh
      - -c
      - |
        wget -qO/dev/null http://app/items; exit 0
x-faultline: { clients: { service: load } }
