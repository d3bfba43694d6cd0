# With --db-filename, workflow executions outlive the server: https://docs.temporal.io/cli/server#start-dev
nodes:
  command: temporal server start-dev --headless --ip 0.0.0.0 --http-port 7243 --db-filename temporal.db
  ready: http://localhost:7243/api/v1/namespaces/default
clients:
  count: 2
  add: >
    POST http://{node}:7243/api/v1/namespaces/default/workflows/{value}
    {"workflowType": {"name": "w"}, "taskQueue": {"name": "q"}}
  read:
    request: GET http://{node}:7243/api/v1/namespaces/default/workflows/{value}
    answer: json workflowExecutionInfo.execution.workflowId
faults: crash,io-error,disk-full,slow-disk,clock-jump
for: 20s
