# For 90 s after each start, the application redirects to a waiting page.
services:
  app:
    image: box
    command:
      - sh
      - -c
      - |
        rm -f /tmp/warm; (sleep 90; touch /tmp/warm) &
        exec serve 80
    environment:
      HANDLER: |
        if [ -e /tmp/warm ] || [ $$target = /wait ]; then reply 200 ok; else reply 302 "" "Location: /wait"; fi
    ports: ["8080:80"]
