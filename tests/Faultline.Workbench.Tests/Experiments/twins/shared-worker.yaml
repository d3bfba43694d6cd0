# The app has one worker. The faulty one keeps it while it waits for the optional tips.
services:
  db: { image: box, x-faultline: { dependency: true } }
  tips: { image: box, x-faultline: { dependency: true } }
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        work() { mkdir /tmp/worker && { wget -qO/dev/null http://$$1/; rm -r /tmp/worker; }; }
        case $$target in
          /) reply 200 '["/product", "/cart"]' ;;
          /product) if ${FIXED}; then wget -qO/dev/null http://tips/; else work tips; fi; reply 200 ;;
          /cart) work db && reply 200 || reply 503 ;;
          *) reply 404 ;;
        esac
    depends_on: [db, tips]
