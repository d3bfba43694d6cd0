services: { db: { volumes: [./more:/more] } }
