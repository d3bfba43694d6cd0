"""Serves rates from an API over HTTPS. Unless FIXED is set, one error of that API stops it for good."""
import os
import ssl
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

errors: list[OSError] = []
trusting = ssl.create_default_context()


class Handler(BaseHTTPRequestHandler):
    """Passes each request on."""

    def do_GET(self) -> None:
        """Responds with 500 after an error."""
        if os.environ.get("FIXED"):
            errors.clear()
        try:
            with urllib.request.urlopen("https://api.bank.test/rates/7", timeout=5, context=trusting) as response:
                response.read()
        except OSError as error:
            print("error:", error)
            errors.append(error)
        self.send_response_only(500 if errors else 200)
        self.end_headers()


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/app/server.key")
server = HTTPServer(("", 8000), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever(3600)
