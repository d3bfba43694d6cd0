summary: etcd 3.4.3 drops the password of a user who is added through its gateway (etcd issue 11414)
# shows: refuses the password
system: etcd
nodes: 1
options:
  program: /opt/faultline-bugs/etcd-3.4.3/bin/etcd
  client: key-space
  script: 2s c1 auth, 3s c1 get
faults: none
for: 6s
expect: broken
