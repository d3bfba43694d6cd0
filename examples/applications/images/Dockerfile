# Substitutes for public images, made of packages. Each understands only the environment variables that the compose files
# beside this directory use. ../build-images builds them.
FROM debian-sid AS base
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d
COPY get /usr/local/bin/
ENV PATH=/opt/conda/bin:/usr/local/bin:/usr/sbin:/usr/bin LANG=C.UTF-8

FROM base AS postgres
RUN get debian postgresql-18 && rm -r /var/lib/postgresql/18 /etc/postgresql/18
ENV PATH=/usr/lib/postgresql/18/bin:$PATH PGDATA=/var/lib/postgresql/data
COPY start-postgres /
USER postgres
STOPSIGNAL SIGINT
EXPOSE 5432
CMD ["/start-postgres"]

FROM base AS mariadb
RUN get debian mariadb-server && rm -rf /var/lib/mysql /var/lib/mariadb /etc/mysql
RUN install -d -o mysql /var/lib/mysql /run/mysqld
COPY start-mariadb /
USER mysql
EXPOSE 3306
CMD ["/start-mariadb"]

FROM base AS redis
RUN get debian redis-server
WORKDIR /data
EXPOSE 6379
CMD ["redis-server", "--protected-mode", "no"]

FROM base AS mongo
RUN get conda mongodb=8.3.7 && mkdir -p /data/db
EXPOSE 27017
CMD ["mongod", "--bind_ip_all"]

FROM base AS gitea
RUN get conda gitea=1.25.5 git
RUN echo git:x:1000:100::/var/lib/gitea:/bin/sh >>/etc/passwd && install -d -o git /var/lib/gitea
ENV GITEA_WORK_DIR=/var/lib/gitea
COPY start-gitea /
USER git
CMD ["/start-gitea"]

FROM base AS miniflux
RUN get debian miniflux
ENV LISTEN_ADDR=0.0.0.0:8080
USER nobody
CMD ["miniflux"]

FROM base AS redmine
RUN echo "redmine redmine/instances/default/dbconfig-install boolean false" | debconf-set-selections \
    && get debian redmine redmine-pgsql puma
WORKDIR /usr/share/redmine
ENV RAILS_ENV=production
COPY redmine-database.yml /etc/redmine/default/database.yml
RUN echo 'gem "puma"' >Gemfile.local && bundle install --local --quiet && mkdir -p /usr/src/redmine/files \
    && echo 'default: { attachments_storage_path: /usr/src/redmine/files }' >/etc/redmine/default/configuration.yml
CMD ["sh", "-c", "bundle exec rake db:migrate && exec bundle exec puma -p 3000"]

FROM base AS apache
RUN get debian apache2 libapache2-mod-php php-mysql php-xml php-mbstring php-intl php-curl php-gd php-apcu \
    && a2enmod rewrite && rm -r /var/www/html \
    && ln -sf /dev/stderr /var/log/apache2/error.log && ln -sf /dev/stdout /var/log/apache2/access.log
STOPSIGNAL SIGWINCH
CMD ["sh", "-c", ". /etc/apache2/envvars && rm -f $APACHE_PID_FILE && exec apache2 -DFOREGROUND"]

FROM apache AS wordpress
RUN get debian wordpress wordpress-theme-twentytwentyfive
RUN find /usr/share/wordpress -xtype l -delete && cp -rL /usr/share/wordpress /var/www/html \
    && rm -f /var/www/html/.htaccess && chown -R www-data /var/www/html \
    && sed -i 's/AllowOverride None/AllowOverride All/' /etc/apache2/apache2.conf
COPY wp-config.php /var/www/html/

FROM apache AS mediawiki
RUN get debian mediawiki && ln -s /var/lib/mediawiki /var/www/html
WORKDIR /var/www/html

FROM base AS node
RUN get conda nodejs=22
WORKDIR /app
ENV PATH=/app/node_modules/.bin:$PATH NODE_ENV=production

FROM node AS directus
RUN get npm directus@11.17.4 && mkdir -p /directus/uploads /directus/extensions
# Version 5 of this module would need a compiler. Only scripts in flows use it.
RUN get npm --prefix /opt isolated-vm@6.2.0 && rm -r node_modules/isolated-vm \
    && ln -s /opt/node_modules/isolated-vm node_modules/
WORKDIR /directus
# The command "directus" would look for updates first.
ENV CLI=/app/node_modules/@directus/api/dist/cli/run.js
CMD ["sh", "-c", "node $CLI bootstrap && exec node $CLI start"]

FROM node AS parse-server
RUN get npm parse-server@9.12.0
ENTRYPOINT ["parse-server"]

FROM base AS prefect
RUN get conda prefect=3.6.23 sqlalchemy=2.0 greenlet

FROM base AS mlflow
RUN get conda python=3.12 mlflow=3.10.1 psycopg2

FROM base AS cromwell
RUN get conda cromwell=89
ENTRYPOINT ["sh", "-c", "exec java $JAVA_OPTS -jar /opt/conda/share/cromwell/cromwell.jar \"$@\"", "cromwell"]
