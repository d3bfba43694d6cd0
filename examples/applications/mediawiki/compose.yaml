# MediaWiki, a wiki in PHP.
services:
  mediawiki:
    image: mediawiki:1.43
    restart: always
    ports: ["8080:80"]
    volumes: ["images:/var/www/html/images", "settings:/settings"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      # For the setup and the login.
      MW_CONFIG_FILE: /settings/LocalSettings.php
      ADMIN_USER: Admin
      ADMIN_PASSWORD: correct-horse-7
    x-faultline:
      setup: >
        php maintenance/run.php install --confpath /settings --server http://localhost:8080 --scriptpath ''
        --dbserver db --dbname wiki --dbuser wiki --dbpass example-db-pass --pass $$ADMIN_PASSWORD Wiki Admin && sync

  db:
    image: mariadb:11
    restart: always
    environment:
      MYSQL_DATABASE: wiki
      MYSQL_USER: wiki
      MYSQL_PASSWORD: example-db-pass
      MYSQL_RANDOM_ROOT_PASSWORD: "1"
    volumes: ["db:/var/lib/mysql"]
    healthcheck: { test: mariadb-admin -h 127.0.0.1 ping, interval: 10s, start_period: 30s }

volumes:
  db:
  images:
  settings:
