"""Allocates 400 MB in steps, and keeps as many MB as its argument says."""
import collections
import sys
import time

kept: collections.deque[bytearray] = collections.deque(maxlen=int(sys.argv[1]))
for _ in range(400):
    kept.append(bytearray(1 << 20))
    time.sleep(0.01)
print("done")
