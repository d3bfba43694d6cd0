# After a restart, app reads a large file byte by byte. The faulty twin then goes on reading at its end.
services:
  app:
    image: box
    command:
      - sh
      - -c
      - |
        if [ -e /data/rows ]; then
          while read -r row || ! ${FIXED}; do :; done </data/rows
        fi
        if ${FIXED}; then seq 32000; fi >/data/rows
        exec httpd -f -h /www
    ports: ["8080:80"]
