summary: Published bug 10767 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    1.9163288s c2 block, 2.3482062s c2 block, 2.8195376s c2 sorted-set, 3.013431s c2 stream, 3.050705s c2 string,
    3.239844s c2 set, 3.2751699s c2 string, 3.321664s c2 string, 3.4375369s c2 string, 4.5224653s c2 string,
    4.5573911s c2 sorted-set, 4.5888648s c2 sorted-set
faults: none
latency: 1ms..10ms
for: 5.6s
expect: broken
