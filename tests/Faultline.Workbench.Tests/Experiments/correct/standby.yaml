# The server that holds a lease responds with 200, and the other one with 503.
services:
  db:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        read -r owner since </data/lease; now=$$(date +%s)
        if [ $${target%%\?*} != /lease ]; then reply 200
        elif [ "$$owner" = "$$target" ] || [ $$((now - $${since:-0})) -gt 25 ] || [ $$now -lt $$since ]; then
          echo "$$target $$now" >/data/lease; reply 200
        else reply 409; fi
  east:
    image: box
    command:
      - sh
      - -c
      - |
        sleep 1
        while :; do wget -qO/dev/null http://db/lease?east && status=200 || status=503; echo $$status >/tmp/status; sleep 10; done &
        exec serve 80
    environment:
      HANDLER: |
        read -r status </tmp/status; reply $${status:-503}
    depends_on: [db]
  west:
    image: box
    command:
      - sh
      - -c
      - |
        sleep 3
        while :; do wget -qO/dev/null http://db/lease?west && status=200 || status=503; echo $$status >/tmp/status; sleep 10; done &
        exec serve 80
    environment:
      HANDLER: |
        read -r status </tmp/status; reply $${status:-503}
    depends_on: [db]
