summary: A value on three servers, where a read asks only one of them

nodes:
  count: 3
  command: python3 store.py n1 n2 n3

clients:
  count: 3
  command: python3 client.py http://{node}:8000 {name} {script}

options:
  script: { type: script, default: random, values: [read, write], summary: What the clients do }

faults: crash,partition
for: 30s
