# The same for a job that runs once a minute, and so never in the baseline.
services:
  db: { image: box }
  cron:
    image: box
    command:
      - sh
      - -c
      - |
        while sleep 60; do wget -qO/dev/null http://db/ || ${FIXED} || break; done; exec sleep 999999
