# Parse Server, a backend for apps in JavaScript.
services:
  parse:
    image: parseplatform/parse-server:9.12.0
    restart: always
    ports: ["1337:1337"]
    depends_on: [db]
    environment:
      PARSE_SERVER_APPLICATION_ID: example
      PARSE_SERVER_MASTER_KEY: correct-horse-7
      PARSE_SERVER_MASTER_KEY_IPS: 0.0.0.0/0
      PARSE_SERVER_DATABASE_URI: mongodb://db/parse

  db:
    image: mongo:8
    restart: always
    volumes: ["db:/data/db"]

volumes:
  db:
