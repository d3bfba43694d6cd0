# The server goes to the background, so its container exits at once.
services:
  db: { image: box }
  app:
    image: box
    command:
      - sh
      - -c
      - |
        httpd -h /www; ! ${FIXED} || sleep 999999
    ports: ["8080:80"]
