# After one error, each response ends inside its body.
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
        if [ -e /tmp/lost ]; then printf 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n<'; else reply 200 ok; fi
    depends_on: [db]
