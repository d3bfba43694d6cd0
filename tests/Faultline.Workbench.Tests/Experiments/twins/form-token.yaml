# A form's token belongs to one session. The faulty app reads a counter and writes it back.
# The fixed one lets db add to it.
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
    command: sh -c 'touch /data/logins; exec serve 80'
    environment:
      HANDLER: |
        db() { wget -qO- $${2:+--post-data $$2} http://db/$$1; }
        token=t$$(wc -l </data/logins)
        case $$method$$target$$body in
          POST/login) echo >>/data/logins; reply 200 ;;
          GET/form) reply 200 "<input name=token value=$$token>" 'Content-Type: text/html' ;;
          GET/likes) likes=$$(db count) && reply 200 "{\"likes\":$$likes}" || reply 500 ;;
          POST/likes$$token)
            likes=$$(db count); if ${FIXED}; then _=$$(db add 1); else _=$$(db set $$((likes + 1))); fi &&
              reply 200 || reply 500 ;;
          *) reply 403 ;;
        esac
    depends_on: [db]
