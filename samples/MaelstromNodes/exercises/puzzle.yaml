task: This store has passed exercise 5. Why does it fail now?
workload: lin-kv
nodes: 3
rate: 20
for: 40s
latency: 10ms
cause: >
  A node crashed, and started again without a memory of what it had promised and accepted. A majority that includes it
  can miss the latest value. Paxos needs a disk: a promise must be durable before the answer leaves the node.
parts:
  - name: a night in production
    points: 1
    faults: crash
    seeds: 1..10
