nodes:
  - name: db
    command: >
      mariadbd --no-defaults --datadir="$PWD/mariadb" --skip-grant-tables --skip-name-resolve --socket=/tmp/db.sock
      --innodb-use-native-aio=0
    healthcheck: { test: mariadb-admin --no-defaults -h 127.0.0.1 ping, interval: 5s }
    dependency: true
    restart: always
  - name: web
    command: rm -f /tmp/apache.pid; exec apache2 -d "$PWD" -f apache.conf -DFOREGROUND
    environment: { ADMIN_USER: admin, ADMIN_PASSWORD: correct-horse-7 }
    files:
      apache.conf: |
        LoadModule mpm_prefork_module /usr/lib/apache2/modules/mod_mpm_prefork.so
        LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
        LoadModule dir_module /usr/lib/apache2/modules/mod_dir.so
        LoadModule php_module /usr/lib/apache2/modules/libphp8.2.so
        Listen 80
        ServerName localhost
        User www-data
        Group www-data
        PidFile /tmp/apache.pid
        ErrorLog /dev/stderr
        DocumentRoot www
        DirectoryIndex index.php
        <FilesMatch \.php$>
        SetHandler application/x-httpd-php
        </FilesMatch>
    after: [db]
    restart: always
variables: fixed
