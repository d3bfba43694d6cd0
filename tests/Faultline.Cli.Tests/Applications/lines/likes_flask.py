"""Flask with psycopg2. Both statements go through one helper."""

import flask
import psycopg2

app = flask.Flask(__name__)


def query(text, *values):
    connection = psycopg2.connect()
    try:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(text, values)
        return cursor.fetchone()[0]
    finally:
        connection.close()


@app.get("/likes")
def show():
    return {"total": query("SELECT total FROM likes")}


@app.post("/likes")
def like():
    total = query("SELECT total FROM likes")  # READ
    query("UPDATE likes SET total = %s RETURNING id", total + 1)  # WRITE
    return {}
