# A background process exits at its first error. It only connects, so it has no calls.
services:
  db: { image: box }
  app:
    image: box
    command:
      - sh
      - -c
      - |
        /bin/sh -c 'while sleep 2; do nc db 80 -e /bin/true || ${FIXED} || exit 1; done' &
        exec /bin/httpd -f -h /www
    depends_on: [db]
