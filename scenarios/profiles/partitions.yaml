summary: One partition after another, for short runs
kinds:
  partition: { pause: 2s, shortest: 2s, longest: 8s }
