nodes:
  - { name: db, command: ./postgres.sh, ready: output ready to accept connections, dependency: true }
  - { name: redis, command: redis-server --protected-mode no --hz 1 --appendonly yes, dependency: true }
  - { name: bank, command: /usr/bin/python3 bank.py, dependency: true }
  - { name: relay, command: "/usr/bin/python3 designs.py relay {twin}", after: [db, redis], ready: started }
  - { name: api, command: "/usr/bin/python3 designs.py api {twin}", after: [db, redis], restart: always }
variables: fixed
options:
  twin: { default: fixed, values: [faulty, fixed], summary: Which twin runs }
