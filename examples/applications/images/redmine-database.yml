production:
  adapter: postgresql
  host: <%= ENV["REDMINE_DB_POSTGRES"] %>
  database: <%= ENV["REDMINE_DB_USERNAME"] %>
  username: <%= ENV["REDMINE_DB_USERNAME"] %>
  password: <%= ENV["REDMINE_DB_PASSWORD"] %>
