"""Three threads that sleep for up to an hour."""
import os
import random
import threading
import time


def work():
    for _ in range(5):
        time.sleep(random.random() * 600)
    print("hello", time.time(), os.urandom(4).hex(), os.getpid(), hash("text"), flush=True)


for _ in range(3):
    threading.Thread(target=work).start()
