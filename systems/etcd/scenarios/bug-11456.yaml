summary: etcd 3.4.23 grants a lock to a lease that has ended while it waited (etcd issue 11456)
# shows: a lock was granted
system: etcd
nodes: 1
options:
  client: leases
  script: 2s c1 lock, 2s c2 lock, 2s c3 lock
faults: none
for: 12s
seed: 2
expect: broken
