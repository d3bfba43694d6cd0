# A job runs at each full minute of the wall clock, and its process fails while db is down.
services:
  db: { image: box }
  cron:
    image: box
    command:
      - sh
      - -c
      - |
        next=$$(date +%s)
        while next=$$((next / 60 * 60 + 60)); do
          while [ $$(date +%s) -lt $$next ]; do sleep 15; done
          /bin/wget -qO/dev/null http://db/ &
          next=$$(date +%s)
        done
    depends_on: [db]
