# A restart policy hides a memory error.
services:
  db: { image: box }
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        while sleep 2; do wget -qO/dev/null http://db/ || ${FIXED} || /bin/sh -c 'kill -SEGV $$$$' || exit; done
    depends_on: [db]
    restart: always
