# A worker waits five minutes after any error.
services:
  db: { image: box }
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        while sleep 10; do wget -qO/dev/null http://db/ || sleep 300; done
    depends_on: [db]
