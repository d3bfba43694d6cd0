summary: >-
  After the outage of Google on 14 December 2020. A quota system takes the storage of the Paxos database behind its
  sign-in, on all replicas at once, and no write succeeds for 47 minutes: here for 47 seconds. Google's service then
  refused outdated reads too, which this store goes on answering.
expect: held
system: kv-paxos
for: 70s
faults:
  - {kind: disk-full, start: 10s, end: 57s, nodes: [n1, n2, n3, n4, n5]}
