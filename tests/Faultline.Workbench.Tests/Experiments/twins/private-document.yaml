# Like lost-update, but the OpenAPI document has the counter only for a user who has logged in.
services:
  db:
    image: box
    command: sh -c 'touch /data/likes; exec serve 80'
    environment:
      HANDLER: |
        case $$target in /add) echo >>/data/likes ;; /set) seq $$body >/data/likes ;; esac
        reply 200 $$(wc -l </data/likes)
    x-faultline: { dependency: true, probe: false }
  app:
    image: box
    command: serve 80
    environment:
      ADMIN_USER: boss
      ADMIN_PASSWORD: correct-horse-7
      HANDLER: |
        db() { wget -qO- $${2:+--post-data $$2} http://db/$$1; }
        [ "$$authorization" != "Bearer k7Qx92mVt4" ] || private=',"/likes":{"get":{},"post":{}}'
        [ "$$private" ] || [ $$target != /likes ] || { reply 401; exit; }
        case $$method$$target in
          GET/openapi.json) reply 200 '{"openapi":"3.0.0","paths":{"/login":{"post":{}}'"$$private}}" ;;
          POST/login) reply 200 '{"token":"k7Qx92mVt4"}' ;;
          GET/likes) likes=$$(db count) && reply 200 "{\"likes\":$$likes}" || reply 500 ;;
          POST/likes)
            likes=$$(db count); if ${FIXED}; then _=$$(db add 1); else _=$$(db set $$((likes + 1))); fi &&
              reply 200 || reply 500 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
