# An import exits with 1 at its first error, and has no restart policy.
services:
  db: { image: box }
  import:
    image: box
    command:
      - sh
      - -c
      - |
        for batch in $$(seq 30); do sleep 2; wget -qO/dev/null http://db/ || ${FIXED} || exit 1; done
    depends_on: [db]
