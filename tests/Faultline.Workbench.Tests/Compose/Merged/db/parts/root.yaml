services:
  root: { restart: always, environment: { ROOT: "yes" }, volumes: [../root:/root] }
