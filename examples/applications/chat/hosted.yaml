# The hosted chat of the course.
nodes:
  command: faultline-chat chat-node --listen 0.0.0.0:8080 --database chat.db
  ready: port 8080
  restart: always
