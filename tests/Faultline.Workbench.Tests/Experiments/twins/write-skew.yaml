# At least two members must stay. The faulty app counts them before it deletes one. The fixed one lets db count.
services:
  db:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        cd /data; count=0; for name in *; do [ ! -f "$$name" ] || count=$$((count + 1)); done
        case $$target in
          /add) echo >>/tmp/ids; id=$$(wc -l </tmp/ids); touch $$id; reply 200 $$id ;;
          /remove) rm -f $$body; reply 200 ;;
          /remove-spare) if [ $$count -gt 2 ]; then rm -f $$body; reply 200; else reply 409; fi ;;
          *) reply 200 $$count ;;
        esac
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        db() { wget -qO- $${2:+--post-data $$2} http://db/$$1; }
        case $$method$$target in
          GET/openapi.json)
            reply 200 '{"openapi":"3.0.0","paths":{"/members":{"get":{},"post":{}},"/members/{id}":{"delete":{}}}}' ;;
          GET/members) count=$$(db count) && reply 200 "{\"members\":$$count}" || reply 500 ;;
          POST/members) id=$$(db add 1) && reply 201 "{\"id\":$$id}" || reply 500 ;;
          DELETE/members/*)
            if ${FIXED}; then action=remove-spare; else action=remove; fi
            [ "$$(db count)" -gt 2 ] && _=$$(db $$action $${target##*/}) && reply 200 || reply 409 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
