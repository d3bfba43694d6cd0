services:
  app:
    extends: { file: ../db/parts/root.yaml, service: root }
    image: app:${OUTER}
    entrypoint: [tini, --]
    volumes: [./assets:/assets:ro]
