"""Six designs that keep data right, in FastAPI: designs.py api|relay TWIN. The twin "faulty" has each done wrong."""

import json
import secrets
import signal
import sys
import time
from contextlib import contextmanager
from urllib.request import Request, urlopen

import psycopg2
import redis
from psycopg2.extras import RealDictCursor

FIXED = sys.argv[2] == "fixed"
cache = redis.Redis("redis", socket_timeout=1)
idle = []


@contextmanager
def transaction(level="READ COMMITTED"):
    connection = idle.pop() if idle else psycopg2.connect("host=db user=postgres connect_timeout=3")
    try:
        connection.set_session(isolation_level=level)
        with connection, connection.cursor(cursor_factory=RealDictCursor) as cursor:

            def sql(text, *values):
                cursor.execute(text, values)
                return cursor.fetchall() if cursor.description else []

            yield sql
    finally:
        if not connection.closed:
            idle.append(connection)


def query(text, *values):
    with transaction() as sql:
        return sql(text, *values)


def call_bank(path, key):
    urlopen(Request(f"http://bank:8000/{path}", b"{}", {"Idempotency-Key": key}), timeout=2).read()


def relay_once():
    with transaction() as sql:
        for event in sql("SELECT * FROM outbox"):
            cache.sadd("index", event["post"])
            sql("DELETE FROM outbox WHERE post = %s", event["post"])
        late = sql("SELECT id FROM trips WHERE status = 'pending' AND created < now() - interval '30 s'")
    for trip in late if FIXED else []:
        call_bank("refunds", f"trip-{trip['id']}")
        query("UPDATE trips SET status = 'cancelled' WHERE id = %s", trip["id"])


def relay():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    while True:
        try:
            relay_once()
        except (OSError, psycopg2.Error, redis.RedisError) as error:
            print("error:", error)
        time.sleep(30)


def serve():
    import uvicorn
    from fastapi import APIRouter, Body, Depends, FastAPI, Header, HTTPException
    from fastapi.security import HTTPBearer

    app = FastAPI()
    field = lambda **limits: Body(embed=True, **limits)  # noqa: E731
    bearer = Depends(HTTPBearer())

    def first(rows, status=404):
        if not rows:
            raise HTTPException(status)
        return rows[0]

    def check(credentials=bearer):
        first(query("SELECT 1 FROM users WHERE token = %s", credentials.credentials), 401)

    @app.post("/register", status_code=201)
    def register(email: str = field(), password: str = field(min_length=10)):
        insert = "INSERT INTO users VALUES (%s, %s, %s) ON CONFLICT DO NOTHING RETURNING email"
        return first(query(insert, email, password, secrets.token_urlsafe()), 409)

    @app.post("/login")
    def login(email: str = field(), password: str = field()):
        return first(query("SELECT token FROM users WHERE email = %s AND password = %s", email, password), 401)

    api = APIRouter(dependencies=[Depends(check)])

    @api.post("/posts", status_code=201)
    def outbox(title: str = field()):
        with transaction() as sql:
            post = first(sql("INSERT INTO posts (title) VALUES (%s) RETURNING *", title))
            if FIXED:
                sql("INSERT INTO outbox VALUES (%s)", post["id"])
        if not FIXED:
            cache.sadd("index", post["id"])
        return post

    @api.get("/posts")
    def posts():
        return {"items": query("SELECT * FROM posts"), "indexed": cache.scard("index")}

    @api.post("/trips", status_code=201)
    def saga(airport: str = field(regex="^[A-Z]{3}$")):
        trip = first(query("INSERT INTO trips (airport) VALUES (%s) RETURNING *", airport))
        call_bank("charges", f"trip-{trip['id']}")
        return first(query("UPDATE trips SET status = 'booked' WHERE id = %s RETURNING *", trip["id"]))

    @api.get("/trips")
    def trips():
        return query("SELECT * FROM trips")

    @api.post("/accounts", status_code=201)
    def open_account(name: str = field(), balance: int = field()):
        return first(query("INSERT INTO accounts (name, balance) VALUES (%s, %s) RETURNING *", name, balance))

    @api.get("/accounts/{account_id}")
    def account(account_id: int):
        return first(query("SELECT * FROM accounts WHERE id = %s", account_id))

    @api.post("/accounts/{account_id}/deposits")
    def idempotency_keys(account_id: int, amount: int = field(), idempotency_key: str = Header()):
        claim = "INSERT INTO request_keys VALUES (%s) ON CONFLICT DO NOTHING RETURNING *"
        with transaction() as sql:
            if (sql if FIXED else query)(claim, idempotency_key):
                sql("UPDATE accounts SET balance = balance + %s WHERE id = %s", amount, account_id)

    @api.post("/accounts/{account_id}/likes")
    def optimistic_locking(account_id: int):
        old = account(account_id)
        update = "UPDATE accounts SET likes = %s, version = version + 1 WHERE id = %s AND (version = %s OR NOT %s)"
        first(query(update + " RETURNING id", old["likes"] + 1, account_id, old["version"], FIXED), 409)

    @api.post("/seats", status_code=201)
    def serializable_retries(name: str = field()):
        while True:
            try:
                with transaction("SERIALIZABLE" if FIXED else "READ COMMITTED") as sql:
                    first(sql("SELECT 1 FROM seats HAVING count(*) < 6"), 409)
                    return first(sql("INSERT INTO seats (name) VALUES (%s) RETURNING *", name))
            except psycopg2.errors.SerializationFailure:
                continue

    @api.get("/seats")
    def seats():
        return query("SELECT * FROM seats")

    @api.put("/banner")
    def short_expiry(text: str = field()):
        query("UPDATE banner SET text = %s", text)
        try:
            cache.delete("banner")
        except redis.RedisError as error:
            print("error:", error)

    @api.get("/banner")
    def banner():
        text = cache.get("banner")
        if not text:
            text = json.dumps(first(query("SELECT text FROM banner")))
            cache.set("banner", text, ex=120 if FIXED else 86400)
        return json.loads(text)

    app.include_router(api)
    uvicorn.run(app, host="0.0.0.0", access_log=False)


relay() if sys.argv[1] == "relay" else serve()
