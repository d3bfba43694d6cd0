# A request takes a second. Only the fixed app waits for that when it is asked to stop.
services:
  app:
    image: box
    command: sh -c 'trap "! ${FIXED} || sleep 2; exit" TERM; serve 80 & wait'
    environment:
      HANDLER: |
        [ $$target = / ] && sleep 1 && reply 200 || reply 404
