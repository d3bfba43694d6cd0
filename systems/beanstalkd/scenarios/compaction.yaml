summary: Compaction deletes an old log before it has copied its last job, so a crash loses that job
# shows: was added but is missing
system: beanstalkd
options:
  script: 1s c1 add, 6s c1 add
faults:
  # Each start begins a new log, and compaction needs three.
  - { kind: crash, start: 2s, end: 3s, nodes: [n1] }
  - { kind: crash, start: 4s, end: 5s, nodes: [n1] }
  # The second job takes four writes. The fifth begins the copy of the first job.
  - { kind: crash, start: 5.8s, end: 8s, nodes: [n1], when: { write: binlog.3, count: 5 }, lasts: 1s }
expect: broken
