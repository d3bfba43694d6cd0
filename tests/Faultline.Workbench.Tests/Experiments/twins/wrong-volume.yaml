# The volume of the faulty app is not where its notes are.
services:
  app:
    image: box
    init: true
    command: sh -c 'mkdir -p /kept-true; exec serve 80'
    volumes: ['notes:/kept-${FIXED}']
    environment:
      HANDLER: |
        file=/kept-true/notes
        case $$method$$target in
          GET/) reply 200 "<p>$$(cat $$file)<form method=post><input name=text></form>" Content-Type:text/html ;;
          POST/) echo $$body >>$$file; reply 303 '' Location:/ ;;
          *) reply 404 ;;
        esac
volumes: { notes: }
