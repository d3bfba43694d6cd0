# Like lost-update, but with two forms that post to one target. The larger one changes nothing.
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
      FORMS: >
        <form method=post action=/do><input type=hidden name=action value=preview><input name=text></form>
        <form method=post action=/do><button name=action value=like></button></form>
      HANDLER: |
        db() { wget -qO- $${2:+--post-data $$2} http://db/$$1; }
        case $$method$$target$$body in
          GET/) likes=$$(db count) && reply 200 "<p>$$likes likes</p>$$FORMS" 'Content-Type: text/html' || reply 500 ;;
          POST/do*like)
            likes=$$(db count); if ${FIXED}; then _=$$(db add 1); else _=$$(db set $$((likes + 1))); fi &&
              reply 200 || reply 500 ;;
          POST/do*) reply 200 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
