# It responds with the times of folders and files that the sandbox has made.
services:
  app:
    image: box
    command: sh -c 'chmod 700 /changed; echo more >>/www/index.html; exec serve 80'
    volumes: [/kept, /changed]
    environment:
      HANDLER: times=$$(stat -c %y / /etc /etc/hosts /tmp /www /kept /changed) && reply 200 "$$times"
