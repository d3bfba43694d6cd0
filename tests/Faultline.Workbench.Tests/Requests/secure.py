"""Notes behind nginx, which serves HTTPS with HTTP/1.1 and HTTP/2 at port 8443."""

import json
import subprocess
import uuid
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

NGINX = """
daemon off; master_process off; pid /tmp/nginx.pid; events {}
http {
    access_log off; client_body_temp_path /tmp; proxy_temp_path /tmp;
    fastcgi_temp_path /tmp; uwsgi_temp_path /tmp; scgi_temp_path /tmp;
    ssl_certificate HERE/app.crt; ssl_certificate_key HERE/app.key; ssl_protocols TLSv1.2 TLSv1.3;
    server { listen 8443 ssl http2; location / { proxy_pass http://127.0.0.1:8000; } }
}
"""
notes: dict[str, object] = {}


class Handler(BaseHTTPRequestHandler):
    def respond(self, status: int, content: object) -> None:
        body = json.dumps(content).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def read(self) -> object:
        return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

    def do_GET(self) -> None:
        self.respond(200, notes)

    def do_POST(self) -> None:
        key = str(uuid.uuid4())
        notes[key] = self.read()
        self.respond(201, {"id": key})

    def do_PUT(self) -> None:
        key, note = self.path.split("/")[-1], self.read()
        if key in notes:
            notes[key] = note
        self.respond(200 if key in notes else 404, note)


Path("/tmp/nginx.conf").write_text(NGINX.replace("HERE", str(Path.cwd())))
server = HTTPServer(("127.0.0.1", 8000), Handler)
subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", "/tmp/nginx.conf"])
server.serve_forever()
