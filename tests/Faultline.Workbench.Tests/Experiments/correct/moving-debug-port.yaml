# Each start opens another port for debugging, and the home page redirects to a new place each time.
services:
  app:
    image: box
    command:
      - sh
      - -c
      - |
        echo >>/data/starts; httpd -p $$((9000 + $$(wc -l </data/starts))) -h /www
        exec serve 80
    environment:
      HANDLER: |
        [ $$target = / ] && reply 302 "" "Location: /page/$$(echo $$$$ | tr 0-9 g-p)" || reply 200 page
    ports: ["8080:80"]
