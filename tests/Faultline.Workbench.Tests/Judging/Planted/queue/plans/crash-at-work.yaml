# The worker crashes while it has a job, and stays away until the jobs before that one have been dequeued.
faults:
  - {kind: crash, start: 5s, end: 20s, nodes: [worker], when: {prints: working on}, lasts: 9s}
