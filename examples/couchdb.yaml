# A write is synced before its response: https://docs.couchdb.org/en/stable/intro/overview.html#acid-properties
nodes:
  command: couchdb -setcookie secret -couch_ini $PWD/couch.ini
  files:
    couch.ini: |
      [couchdb]
      single_node = true
      database_dir = /tmp/data
      view_index_dir = /tmp/data
      [chttpd]
      bind_address = 0.0.0.0
      [admins]
      admin = secret
  ready: http://localhost:5984/_up
  actions:
    compact: curl -fsS --json '' admin:secret@localhost:5984/set/_compact
setup: curl -fsS -X PUT admin:secret@n1:5984/set --next -fsS -X PUT -d '{}' admin:secret@n1:5984/set/_security
clients:
  add: 'PUT http://{node}:5984/set/{value} {"v": {value} }'
  read: { request: "GET http://{node}:5984/set/{value}", answer: json v }
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
