# After an error, the application does without db for four minutes.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        read -r until </tmp/open; now=$$(date +%s)
        [ $$now -lt $${until:-0} ] || wget -qO/dev/null http://db/ || echo $$((now + 240)) >/tmp/open
        reply 200 page
    depends_on: [db]
