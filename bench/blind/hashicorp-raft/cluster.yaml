# To build the server on Debian:
#   apt-get install golang-go golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev
#   GO111MODULE=off GOPATH=/usr/share/gocode CGO_ENABLED=0 go build -o server main.go
summary: A set of numbers on hashicorp/raft
variables: fixed
nodes:
  count: 3
  command: ./server {name} {nodes}
  ready: port 8000
  actions:
    transfer: curl -fsS -X POST localhost:8000/transfer
clients:
  count: 3
  add: POST http://{node}:8000/add {value}
  read: GET http://{node}:8000/read
faults: crash,power-loss,pause,partition,slow-disk
diskModel: ext4
for: 20s
