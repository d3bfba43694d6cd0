nodes:
  - { name: db, command: ./postgres.sh, ready: output ready to accept connections, dependency: true }
  - { name: web, command: "/usr/bin/python3 notes.py {twin}", after: [db], restart: always }
variables: fixed
options:
  twin: { default: fixed, values: [faulty, fixed], summary: Which twin runs }
