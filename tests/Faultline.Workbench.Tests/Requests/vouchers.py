"""Takes an order only with a voucher, whose code no response shows."""

import json
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2

SCHEMA = {"required": ["voucher"], "properties": {"voucher": {"type": "string"}}}
PATHS = {"/orders": {"post": {"requestBody": {"content": {"application/json": {"schema": SCHEMA}}}}}}


def connect():
    while True:
        try:
            return psycopg2.connect("host=db user=app dbname=postgres sslmode=disable gssencmode=disable")
        except psycopg2.OperationalError:
            time.sleep(0.5)


class Handler(BaseHTTPRequestHandler):
    def reply(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self):
        self.reply(200, {"openapi": "3.0.0", "paths": PATHS})

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])) or "{}")
        cursor.execute("select * from vouchers where code = %s", [body.get("voucher")])
        self.reply(201 if cursor.fetchone() else 422, {})


connection = connect()
connection.autocommit = True
cursor = connection.cursor()
cursor.execute("create table if not exists vouchers as select 'SPRING-24' as code")
HTTPServer(("", 8000), Handler).serve_forever()
