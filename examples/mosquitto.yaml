# The SQLite plugin keeps sessions through a restart, and QoS 1 delivers at least once. It saves in batches, so
# a crash may lose messages: https://mosquitto.org/documentation/persistence/sqlite/
options:
  plugin: { default: mosquitto_persist_sqlite.so, summary: The path of the plugin }
nodes:
  command: mosquitto -c mosquitto.conf
  files:
    mosquitto.conf: |
      listener 1883
      allow_anonymous true
      max_queued_messages 0
      persistence_location .
      global_plugin {plugin}
      plugin_opt_sync extra
      plugin_opt_flush_period 1
setup: mosquitto_sub -h n1 -c -i reader -q 1 -t jobs -E
clients:
  count: 2
  add: mosquitto_pub -h {node} -q 1 -t jobs -m {value}
  take: mosquitto_sub -h {node} -c -i reader -q 1 -t jobs -W 1 2>/dev/null || [ $? = 27 ]
allow: duplicates
faults: deploy,io-error,disk-full,slow-disk,clock-jump
for: 20s
