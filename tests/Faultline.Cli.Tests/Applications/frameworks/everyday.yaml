x-flask: &flask
  image: localhost:1/flask:${TAG:-new}
  restart: always
  volumes: [./everyday.py:/everyday.py:ro, /data]
  entrypoint: python3 -m gunicorn --preload --bind :8000 --timeout 600
services:
  store: { <<: *flask, command: ["everyday:store()"] }
  tips: { <<: *flask, command: ["everyday:tips()"] }
  shop:
    <<: *flask
    command: [--threads=8, "--graceful-timeout=${GRACE:-8}", "everyday:shop()"]
    environment: { BUG: "${BUG:-none}" }
    depends_on: [store, tips]
    ports: ["8080:8000"]
