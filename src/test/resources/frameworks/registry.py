"""Starts Apicurio Registry twice, with only the pod's variables. The second must find the schema in Kafka."""

import json
import socket
import subprocess
from contextlib import contextmanager
from urllib.request import Request, urlopen

from checks import expect, soon

PORT = 8080
SUBJECT = "subjects/orders-value/versions"


def call(method, path, body=None):
    request = Request(
        f"http://127.0.0.1:{PORT}/apis/ccompat/v7/{path}",
        body and json.dumps(body).encode(),
        {"Content-Type": "application/json"},
        method=method,
    )
    with urlopen(request, timeout=60) as response:
        return json.load(response)


def is_ready():
    try:
        with socket.create_connection(("127.0.0.1", PORT)), urlopen("http://127.0.0.1:9000/health/ready", timeout=60):
            return True
    except OSError:
        return False


@contextmanager
def registry():
    with subprocess.Popen(["java", "-jar", "/opt/apicurio/quarkus-run.jar"]) as process:
        try:
            expect("ready", True, lambda: soon(lambda: process.poll() is not None or is_ready()) and is_ready())
            yield
        finally:
            process.kill()


with registry():
    expect("register", 1, lambda: call("POST", SUBJECT, {"schema": '"string"'})["id"])
    expect("rule", "BACKWARD", lambda: call("PUT", "config", {"compatibility": "BACKWARD"})["compatibility"])
with registry():
    expect("schema after a restart", '"string"', lambda: call("GET", SUBJECT + "/1")["schema"])
    expect("incompatible schema", None, lambda: call("POST", SUBJECT, {"schema": '"int"'}))
