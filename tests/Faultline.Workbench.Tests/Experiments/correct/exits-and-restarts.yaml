# A worker exits at each error, and leaves the rest to its restart policy.
services:
  db: { image: box }
  worker:
    image: box
    command:
      - sh
      - -c
      - |
        sleep 1; while wget -qO/dev/null http://db/; do sleep 10; done; exit 1
    depends_on: [db]
    restart: unless-stopped
