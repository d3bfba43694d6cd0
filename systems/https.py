"""Sends the requests of the built-in client that need TLS. It reads a line of JSON for each, and prints one."""
import base64
import json
import socket
import ssl
import sys
from http.client import HTTPException, HTTPResponse
from typing import TypedDict


class Request(TypedDict):
    """A request, as its bytes in Base64, and where it goes."""

    host: str
    port: int
    method: str
    request: str
    timeout: float


def send(context: ssl.SSLContext, request: Request) -> dict[str, object]:
    """Returns the response, or the error and whether the request may have left."""
    host, sent = request["host"], False
    try:
        with (
            socket.create_connection((host, request["port"]), request["timeout"]) as plain,
            context.wrap_socket(plain, server_hostname=host) as connection,
        ):
            sent = True
            connection.sendall(base64.b64decode(request["request"]))
            with HTTPResponse(connection, method=request["method"]) as response:
                response.begin()
                text = response.read().decode(errors="replace")
                return {"status": response.status, "location": response.getheader("Location"), "text": text}
    except (OSError, HTTPException) as error:
        return {"error": f"{host}:{request['port']}: {error}", "sent": sent}


def main() -> None:
    """Serves until the input ends."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # Only the hosts of the run can be reached.
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    for line in sys.stdin:
        print(json.dumps(send(context, json.loads(line))), flush=True)


main()
