# A job comes every five seconds. The worker waits for it without a timeout.
nodes:
  - { name: redis, command: redis-server --protected-mode no --hz 1, dependency: true, restart: always }
  - { name: other, command: redis-server --protected-mode no --hz 1, dependency: true }
  - name: producer
    command: sh -c 'while sleep 5; do timeout 2 redis-cli -h redis rpush jobs job; done'
    after: [redis]
    dependency: true
    ready: started
  - { name: worker, command: "sh -c 'exec {worker}'", after: [redis, other], restart: always, ready: started }
variables: fixed
options:
  worker: { default: /usr/bin/python3 worker.py, summary: The command of the worker }
