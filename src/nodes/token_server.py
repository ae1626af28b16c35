"""token_server.py PORT CERTIFICATE TLS_KEY ACCOUNT_KEY: stands in for Google's OAuth endpoint, for one service account (RFC 7523)."""

import base64
import json
import ssl
import subprocess
import sys
import tempfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs


def is_signed(assertion: str) -> bool:
    claims, _, signature = assertion.rpartition(".")
    with tempfile.NamedTemporaryFile() as file:
        file.write(base64.urlsafe_b64decode(signature + "=="))
        file.flush()
        command = ["openssl", "dgst", "-sha256", "-prverify", sys.argv[4], "-signature", file.name]
        return subprocess.run(command, input=claims.encode(), capture_output=True, check=False).returncode == 0


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        form = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
        is_valid = is_signed(form["assertion"][0])
        token = {"access_token": "test", "token_type": "Bearer", "expires_in": 3600}
        body = json.dumps(token if is_valid else {"error": "invalid_grant", "error_description": "wrong signature"}).encode()
        self.send_response(200 if is_valid else 400)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2], sys.argv[3])
    server = ThreadingHTTPServer(("", int(sys.argv[1])), Handler)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    server.serve_forever()


main()
