"""Waits for jobs without a timeout. A thread waits even longer, but on a sound connection."""

import threading

import redis

threading.Thread(target=lambda: redis.Redis("other").blpop("never")).start()
store = redis.Redis("redis")
while True:
    store.blpop("jobs")  # WAIT
    store.incr("done")
