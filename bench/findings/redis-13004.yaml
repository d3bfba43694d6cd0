summary: Published bug 13004 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.2.0/bin/redis-server
  burst: 10
  check: set-elements
  operations: multi,eval,string,list,set,sorted-set,block
faults: none
latency: 900us
for: 1.7s
seed: 34
expect: broken
