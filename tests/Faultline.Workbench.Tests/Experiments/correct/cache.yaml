# The application asks db only when its copy is 40 s old, and serves the stale copy while db is down.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        read -r fetched </tmp/fetched; now=$$(date +%s)
        if [ $$((now - $${fetched:-0})) -gt 40 ] && wget -qO/dev/null http://db/; then echo $$now >/tmp/fetched; fi
        reply 200 prices
    depends_on: [db]
