# WordPress, a content management system in PHP.
services:
  wordpress:
    image: wordpress:7
    restart: always
    ports: ["80:80"]
    volumes: ["site:/var/www/html"]
    depends_on: { db: { condition: service_healthy } }
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: wordpress
      WORDPRESS_DB_USER: wordpress
      WORDPRESS_DB_PASSWORD: example-db-pass
      WORDPRESS_CONFIG_EXTRA: define('WP_HTTP_BLOCK_EXTERNAL', true); define('AUTOMATIC_UPDATER_DISABLED', true);
      # For the login.
      ADMIN_USER: admin
      ADMIN_PASSWORD: correct-horse-7
    x-faultline:
      setup: >
        curl -fsS -o /dev/null localhost/wp-admin/install.php?step=2 -d weblog_title=Blog -d user_name=admin
        -d admin_password=$$ADMIN_PASSWORD -d admin_password2=$$ADMIN_PASSWORD -d admin_email=admin@example.com

  db:
    image: mariadb:11
    restart: always
    environment:
      MYSQL_DATABASE: wordpress
      MYSQL_USER: wordpress
      MYSQL_PASSWORD: example-db-pass
      MYSQL_RANDOM_ROOT_PASSWORD: "1"
    volumes: ["db:/var/lib/mysql"]
    healthcheck: { test: mariadb-admin -h 127.0.0.1 ping, interval: 10s, start_period: 30s }

volumes:
  db:
  site:
