# Both workers hear of each order. The faulty ones both ship it. The fixed ones name it, so db ships it once.
services:
  db:
    image: box
    command: sh -c 'touch /data/orders /data/parcels; exec serve 80'
    environment:
      HANDLER: |
        case $$target in
          /add) echo >>/data/orders ;;
          /ship) echo >>/data/parcels ;;
          /set) seq $$body >/data/parcels ;;
        esac
        orders=$$(wc -l </data/orders) parcels=$$(wc -l </data/parcels)
        [ $$target = /last ] && reply 200 $$orders || reply 200 "{\"orders\":$$orders,\"parcels\":$$parcels}"
    x-faultline: { dependency: true, probe: false }
  worker:
    image: box
    deploy: { replicas: 2 }
    command:
      - sh
      - -c
      - |
        seen=0; ${FIXED} && action=set || action=ship
        while sleep 10; do
          [ "$$(wget -qO- http://db/last)" -gt $$seen ] || continue
          seen=$$((seen + 1)); wget -qO/dev/null --post-data $$seen http://db/$$action
        done
    depends_on: [db]
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        case $$method$$target in
          GET/openapi.json) reply 200 '{"openapi":"3.0.0","paths":{"/orders":{"get":{},"post":{}}}}' ;;
          GET/orders) sums=$$(wget -qO- http://db/) && reply 200 $$sums || reply 500 ;;
          POST/orders) wget -qO/dev/null --post-data now http://db/add && reply 202 || reply 500 ;;
          *) reply 404 ;;
        esac
    depends_on: [db]
