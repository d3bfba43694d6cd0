"""Counts visits in Redis. The faulty twin reads its own write from the standby."""
import json
import os
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

from redis import Redis

primary, standby = Redis("primary"), Redis("standby")


class Handler(BaseHTTPRequestHandler):
    def serve(self):
        status, visits = 200, None
        if self.command == "POST":
            visits = primary.incr("visits")
            time.sleep(0.1)
        seen = int(standby.get("visits") or 0)
        if visits is not None and seen < visits and os.environ["FIXED"] != "true":
            status = 404
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps({"visits": visits or seen}).encode())

    do_GET = do_POST = serve


HTTPServer(("", 8000), Handler).serve_forever()
