summary: Published bug 4777 of NATS, as a plain search found it and shrink left it
system: nats
options:
  program: /usr/sbin/nats-server
  burst: 10
  operations: expect,delete,step-down
  script: >-
    7.8804154s c3 step-down, 7.8810022s c2 expect, 7.9705796s c3 add, 7.9823206s c2 expect, 8.0524762s c3 delete,
    8.0771077s c2 delete, 8.1471021s c3 add, 8.1731077s c2 add, 8.2491119s c3 add, 8.261254s c2 expect,
    8.2618307s c1 add, 8.3529605s c1 step-down, 8.3626739s c3 add, 8.445143s c3 delete, 8.5105594s c3 delete,
    8.6064209s c3 add, 8.6830913s c1 add, 8.6947421s c3 add, 8.7388553s c1 expect, 8.7734801s c3 add,
    8.8576328s c3 expect, 8.9624568s c3 expect, 8.9733246s c1 expect, 9.0693583s c3 delete, 9.2225791s c1 add,
    9.2382171s c3 add, 9.3049726s c3 delete, 9.3345889s c1 delete, 9.4616113s c3 add, 9.5228156s c3 add,
    9.5723008s c3 expect, 9.6002386s c1 add, 9.6825622s c1 add, 9.7017475s c3 add, 9.772088s c1 delete,
    9.798916s c3 expect, 9.9090581s c3 add, 9.9616741s c3 add, 10.0196187s c3 expect, 10.0465139s c1 add,
    10.4335137s c2 delete, 10.6766242s c1 add, 10.7538145s c2 add, 10.767671s c1 expect, 10.85472s c2 add,
    10.9399096s c1 add, 11.0291176s c1 delete, 11.3066025s c1 add, 11.3981427s c1 add, 11.4898732s c1 delete,
    11.7656702s c1 add, 11.8496365s c1 add, 11.9261342s c1 step-down, 12.316747s c1 add, 12.3805936s c1 expect,
    12.6073187s c1 add, 12.7026708s c1 add, 12.7935244s c1 add, 12.8741198s c1 add, 12.9187435s c2 expect,
    12.964708s c1 expect, 13.1169225s c2 add, 13.1363794s c1 add, 13.2090863s c2 step-down, 13.5384391s c2 add,
    13.5989061s c2 add, 14.1524724s c1 expect, 14.3395484s c1 delete, 14.6109951s c1 add, 14.6737549s c1 add,
    15.5242753s c2 add, 15.5788358s c2 add, 15.5794337s c1 add, 15.6719637s c1 expect, 15.6726983s c2 add,
    21.8320932s c2 step-down, 22.254964s c2 expect, 22.3133874s c2 add, 22.404032s c2 add, 22.4662325s c2 expect,
    22.5768929s c2 add, 22.6375316s c2 delete, 22.8027851s c2 add, 22.8669326s c2 add, 23.4460331s c3 expect,
    23.6632286s c3 add, 23.7528263s c3 add, 24.7861272s c3 delete, 24.9828298s c2 expect, 25.0529412s c3 add
faults:
  - { kind: crash, start: 14.1939801s, end: 18s, nodes: [n2],
      when: { event: sync, type: "data/jetstream/$G/streams/set/msgs/*.blk", after: 5ms }, lasts: 117ms, aim: event }
latency: 10ms..20ms
for: 90s
expect: broken
