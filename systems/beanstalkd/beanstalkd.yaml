summary: One beanstalkd server, a work queue that writes its jobs to a log
install: apt-get install beanstalkd
variables: fixed
diskModel: ext4

options:
  program:
    default: beanstalkd
    summary: The program beanstalkd, of any version
  sync:
    type: number
    default: "0"
    summary: Milliseconds between two syncs of the log; 0 syncs each job before it is acknowledged
  script:
    type: script
    default: random
    values: [add]
    summary: The operations of the clients, such as "5s c1 add, 7s c2 add"

nodes:
  command: "{program} -b . -f {sync} -s 65536"
  ready: port 11300

clients:
  count: 3
  command: python3 client.py
  environment: { PYTHONPATH: .., SCRIPT: "{script}", UNTIL: "{until}" }

check: set-elements
model: set
faults: crash,power-loss
for: 60s
quiet: 30s
