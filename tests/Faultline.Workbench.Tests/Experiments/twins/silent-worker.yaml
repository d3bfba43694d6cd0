# The loop of a worker ends at its first error, and its process stays.
services:
  db: { image: box }
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        while sleep 2; do wget -qO/dev/null http://db/ || ${FIXED} || break; done; exec sleep 999999
    depends_on: [db]
