# The page asks db only once, so only the form keeps using it. After one failure, the faulty app never asks db again.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        case $$method$$target in
          GET/) reply 200 '<a href=items>Items</a><form method=post><input name=title></form>' Content-Type:text/html ;;
          GET/items) [ -e /tmp/cached ] || wget -qO/tmp/cached http://db/; reply 200 ;;
          POST/)
            wget -qO/dev/null http://db/ || ${FIXED} || touch /tmp/given-up
            [ -e /tmp/given-up ] && reply 500 || reply 303 '' Location:/ ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
