# After one error, the application redirects to its error page forever.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        [ $$target != /error ] || { reply 200 sorry; exit; }
        ! ${FIXED} || rm -f /tmp/lost
        wget -qO/dev/null http://db/ || touch /tmp/lost
        if [ -e /tmp/lost ]; then reply 302 "" "Location: /error"; else reply 200 ok; fi
    depends_on: [db]
