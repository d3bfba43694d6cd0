# The home page exists only in the twin.
services:
  app:
    image: box
    command: serve 80
    environment:
      HANDLER: |
        ${FIXED} && reply 200 || reply 404
