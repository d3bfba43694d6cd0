# The new version keeps its notes under another name. Only the fixed one moves those of the old version.
services:
  app:
    image: box
    init: true
    command: sh -c '! ${FIXED} || mv /data/notes-old /data/notes-$$VERSION; exec serve 80'
    volumes: ['notes:/data']
    environment:
      HANDLER: |
        file=/data/notes-$$VERSION
        case $$method$$target in
          GET/) reply 200 "<p>$$(cat $$file)<form method=post><input name=text></form>" Content-Type:text/html ;;
          POST/) echo $$body >>$$file; reply 303 '' Location:/ ;;
          *) reply 404 ;;
        esac
volumes: { notes: }
