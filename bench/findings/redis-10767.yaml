summary: Published bug 10767 of Redis, as a plain search found it and shrink left it
system: redis
nodes: 1
options:
  program: /opt/faultline-bugs/redis-server-7.0.0/bin/redis-server
  check: set-elements
  operations: block
  script: >-
    1.9163288s c2 block 2902000000, 2.3482062s c2 block 2902000001, 2.8195376s c2 sorted-set 2902000002,
    3.013431s c2 stream 2902000003, 3.050705s c2 string 2902000004, 3.239844s c2 set 2902000005,
    3.2751699s c2 string 2902000006, 3.321664s c2 string 2902000007, 3.4375369s c2 string 2902000008,
    4.5224653s c2 string 2902000009, 4.5573911s c2 sorted-set 2902000010, 4.5888648s c2 sorted-set 2902000011
faults: none
latency: 1ms..10ms
for: 5.6s
seed: 29
expect: broken
