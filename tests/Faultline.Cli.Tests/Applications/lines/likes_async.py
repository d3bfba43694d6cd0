"""FastAPI with asyncpg. Another task waits all the time, and must not be taken for the request."""

import asyncio
import sys

import asyncpg
import fastapi
import uvicorn

app = fastapi.FastAPI()


async def idle():
    await asyncio.Event().wait()


@app.on_event("startup")
async def start():
    app.state.pool = await asyncpg.create_pool(min_size=2, max_size=2, ssl=False)
    app.state.idle = asyncio.create_task(idle())


@app.get("/likes")
async def show():
    return {"total": await app.state.pool.fetchval("SELECT total FROM likes")}


@app.post("/likes")
async def like():
    total = await app.state.pool.fetchval("SELECT total FROM likes")  # READ
    await app.state.pool.execute("UPDATE likes SET total = $1", total + 1)  # WRITE
    return {}


uvicorn.run(app, host="0.0.0.0", port=8000, loop=sys.argv[1])
