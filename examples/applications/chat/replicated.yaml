# The replicated chat of the course. Create its keys first: faultline keys init keys --nodes 3
# They are not valid before today, so give the test a later --date.
nodes:
  count: 3
  command: >
    [ -e formatted ] || { faultline node --config node.yaml --format && touch formatted && sync; };
    exec faultline-chat chat-node --listen 0.0.0.0:8080 --node node.yaml
  files:
    node.yaml: |
      system: chat-replicated
      nodes: { n1: "n1:7101", n2: "n2:7101", n3: "n3:7101" }
      node: {name}
      data: data
      keys: keys
  ready: port 8080
  restart: always
