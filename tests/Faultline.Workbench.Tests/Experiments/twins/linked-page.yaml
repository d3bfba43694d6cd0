# Only a linked page uses db. After one failure, the faulty app never asks db again.
services:
  db: { image: box }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        case $$target in
          /) reply 200 '<a href="http://elsewhere.test/">Away</a> <a href="items">Items</a>' Content-Type:text/html ;;
          /items)
            wget -qO/dev/null http://db/ || ${FIXED} || touch /tmp/given-up
            [ -e /tmp/given-up ] && reply 500 || reply 200 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
