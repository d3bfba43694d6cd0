summary: A server is killed between emptying and writing its file of feature flags, and then cannot start
# shows: rabbit_feature_flags:try_to_read_enabled_feature_flags_list
system: rabbitmq
options:
  script: 12s c1 add
faults:
  - { kind: crash, start: 0s, end: 20s, nodes: [n1], when: { write: "*feature_flags" }, lasts: 100ms }
for: 30s
expect: undecided
