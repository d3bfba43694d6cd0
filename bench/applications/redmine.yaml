nodes:
  - name: db
    command: ./postgres.sh
    ready: output ready to accept connections
    dependency: true
    restart: always
  - name: web
    command: cd redmine && exec puma -e production -p 3000
    environment: { DB: db, SECRET_KEY_BASE: "0123456789abcdef", ADMIN_USER: admin, ADMIN_PASSWORD: correct-horse-7 }
    after: [db]
    restart: always
variables: fixed
