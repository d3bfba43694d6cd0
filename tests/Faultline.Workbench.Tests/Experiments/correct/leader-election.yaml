# Only the worker that holds a lease does the work. The other one takes over for good.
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
        sleep 0; while sleep 10; do wget -qO/dev/null http://db/lease?east && wget -qO/dev/null http://db/work; done
    depends_on: [db]
  west:
    image: box
    command:
      - sh
      - -c
      - |
        sleep 3; while sleep 10; do wget -qO/dev/null http://db/lease?west && wget -qO/dev/null http://db/work; done
    depends_on: [db]
