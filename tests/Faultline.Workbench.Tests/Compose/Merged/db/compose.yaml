services:
  db:
    image: db:${VERSION}-${OUTER}
    environment: [VERSION]
    volumes: [./init:/init, data:/var/lib/db]
    healthcheck: { test: "true" }
volumes: { data: }
