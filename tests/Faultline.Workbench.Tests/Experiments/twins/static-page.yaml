# The home page uses db only in the twin. Otherwise the application asks it once, at its start.
services:
  db: { image: box }
  app:
    image: box
    command:
      - sh
      - -c
      - |
        until wget -qO/dev/null http://db/; do sleep 1; done; exec serve 80
    environment:
      HANDLER: |
        ! ${FIXED} || wget -qO/dev/null http://db/; reply 200 home
    depends_on: [db]
