nodes:
  - { name: db, command: ./mariadb.sh, ready: port 3306, dependency: true }
  - { name: redis, command: redis-server --protected-mode no --hz 1 --appendonly yes, dependency: true }
  - { name: worker, command: "/usr/bin/python3 office.py worker {twin}", after: redis, ready: started, restart: always }
  - { name: api, command: "/usr/bin/python3 office.py api {twin}", after: [db, redis], count: 2, restart: always }
stubs:
  bank.test: {}
  mail.test: { mail: true }
variables: fixed
options:
  twin: { default: fixed, values: [faulty, fixed], summary: Which twin runs }
