# The faulty app debits and credits in two calls. The fixed one does both in one.
services:
  db:
    image: box
    command: sh -c 'touch /data/debit /data/credit; exec serve 80'
    environment:
      HANDLER: |
        for side in $$body; do echo >>/data/$$side; done
        reply 200 "{\"debit\":$$(wc -l </data/debit),\"credit\":$$(wc -l </data/credit)}"
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        add() { wget -qO/dev/null --post-data "$$*" http://db/add; }
        case $$method$$target in
          GET/docs) reply 200 "SwaggerUIBundle({ url: 'bank.json' })" ;;
          GET/bank.json) reply 200 '{"openapi":"3.0.0","paths":{"/ledger":{"get":{},"post":{}}}}' ;;
          GET/ledger) sums=$$(wget -qO- http://db/) && reply 200 $$sums || reply 500 ;;
          POST/ledger) if ${FIXED}; then add debit credit; else add debit && add credit; fi && reply 200 || reply 500 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
