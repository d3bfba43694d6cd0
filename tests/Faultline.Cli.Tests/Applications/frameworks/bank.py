"""A mock of a payment provider, which accepts each POST."""

from http.server import BaseHTTPRequestHandler, HTTPServer


class Bank(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(201)
        self.end_headers()


HTTPServer(("", 8000), Bank).serve_forever(3600)
