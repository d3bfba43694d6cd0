# An import of 150 s retries each batch, and then exits.
services:
  db: { image: box }
  import:
    image: box
    command:
      - sh
      - -c
      - |
        for batch in $$(seq 15); do until sleep 10; wget -qO/dev/null http://db/; do :; done; done
    depends_on: [db]
