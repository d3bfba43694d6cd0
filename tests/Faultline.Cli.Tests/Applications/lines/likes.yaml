# One counter with one race, in each runtime. `./start` has the commands, and `./build` compiles what they need.
nodes:
  - { name: db, command: ./postgres.sh, ready: output ready to accept connections, dependency: true }
  - { name: app, command: "./start {runtime}", after: [db], restart: always }
variables: fixed
options:
  runtime: { default: flask, summary: Which application runs }
