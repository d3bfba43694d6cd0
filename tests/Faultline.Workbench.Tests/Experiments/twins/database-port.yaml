# A server speaks HTTP on the usual port of Redis, and fails after its restart.
services:
  app:
    image: box
    command:
      - sh
      - -c
      - |
        mkdir /data/lock || ${FIXED} && export STATUS=200; exec serve 6379
    environment:
      HANDLER: |
        reply $${STATUS:-500}
