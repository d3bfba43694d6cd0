nodes: { name: api, command: node tasks.cjs, environment: { API_KEY: key-7f3a9c51d2 }, restart: always }
