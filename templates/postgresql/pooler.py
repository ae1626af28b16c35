"""Runs PgBouncer, keeps it in line with the Secrets and the primary, and serves its metrics."""

import csv
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

CONFIG = Path(__file__).with_name("pgbouncer.ini")
RUN, PASSWORD, TLS = Path("@{run}"), Path("@{password-file}"), Path("@{tls}")
# Over its socket, PgBouncer admits this user without a password, if the client has its user ID.
CONSOLE = "host=@{run} port=@{port} user=pgbouncer dbname=pgbouncer"
PRIMARY = "dbname=postgres connect_timeout=3 options=-cstatement_timeout=0"
# By the command that shows them: the labels, and each metric's name, column and factor. Source: pgbouncer/pgbouncer doc/usage.md.
METRICS = {
    "pools": (
        ["database", "user"],
        [
            ("client_active_connections", "cl_active", 1.0),
            ("client_waiting_connections", "cl_waiting", 1.0),
            ("client_maxwait_seconds", "maxwait", 1.0),
            ("server_active_connections", "sv_active", 1.0),
            ("server_idle_connections", "sv_idle", 1.0),
        ],
    ),
    "stats": (
        ["database"],
        [
            ("transactions_total", "total_xact_count", 1.0),
            ("queries_total", "total_query_count", 1.0),
            ("queries_duration_seconds_total", "total_query_time", 1e-6),
            ("client_wait_seconds_total", "total_wait_time", 1e-6),
        ],
    ),
}


def say(text: str) -> None:
    print("pooler.py:", text, file=sys.stderr, flush=True)


def query(connection: str, statement: str, password: str = "") -> list[dict[str, str]]:
    done = subprocess.run(
        ["timeout", "10", "psql", "-Xqw", "--csv", "-c", statement, connection],
        env={**os.environ, "PGPASSWORD": password},
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if done.returncode:
        raise OSError(done.stderr.strip() or "no answer")
    return list(csv.DictReader(done.stdout.splitlines(keepends=True)))


def label(key: str, value: str) -> str:
    return key + '="' + value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'


def metrics() -> str:
    lines = []
    for command, (keys, columns) in METRICS.items():
        rows = [row for row in query(CONSOLE, "SHOW " + command) if row["database"] != "pgbouncer"]
        for suffix, column, factor in columns:
            metric = f"pgbouncer_{command}_{suffix}"
            lines.append(f"# TYPE {metric} {'counter' if suffix.endswith('_total') else 'gauge'}")
            for row in rows:
                labels = ",".join(label(key, row[key]) for key in keys)
                lines.append(f"{metric}{{{labels}}} {int(row[column]) * factor}")
    return "\n".join(lines) + "\n"


class Metrics(BaseHTTPRequestHandler):
    timeout = 30

    def do_GET(self) -> None:
        try:
            status, text = 200, metrics()
        except OSError as error:
            status, text = 503, str(error)
        self.send_response(status)
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.end_headers()
        self.wfile.write(text.encode())

    def log_request(self, code: object = "", size: object = "") -> None:
        pass


def read_secrets() -> tuple[str, list[bytes]]:
    return PASSWORD.read_bytes().decode().rstrip("\r\n"), [file.read_bytes() for file in sorted(TLS.glob("*.crt"))]


def write_users(password: str) -> None:
    """PgBouncer needs the plaintext of the one user that looks up the others."""
    (RUN / "users.new").write_text('"{}" "{}"\n'.format(os.environ["PGUSER"], password.replace('"', '""')), encoding="utf-8")
    (RUN / "users.new").replace(RUN / "users")


def watch(pid: int, secrets: tuple[str, list[bytes]]) -> None:
    """PgBouncer cannot tell a primary from a standby, and would keep its connections to a demoted one for an hour."""
    known: list[dict[str, str]] = []
    said = ""
    while True:
        time.sleep(3)
        try:
            current = read_secrets()
            if current != secrets:
                say("a Secret has changed")
                write_users(current[0])
                os.kill(pid, signal.SIGHUP)
                secrets = current
            server = query(PRIMARY, "SELECT inet_server_addr(), pg_is_in_recovery()", secrets[0])
            if server != known:
                say("the primary's Service leads to " + server[0]["inet_server_addr"])
                query(CONSOLE, "RECONNECT")
            known, said = server, ""
        except OSError as error:
            if str(error) != said:
                say(f"waiting for the primary: {error}")
            known, said = [], str(error)


def main() -> None:
    os.umask(0o077)
    secrets = read_secrets()
    write_users(secrets[0])
    pgbouncer = subprocess.Popen(["pgbouncer", str(CONFIG)])
    # SIGINT waits for transactions. SIGTERM would wait for the clients, whose pools never disconnect.
    for stop in signal.SIGINT, signal.SIGTERM:
        signal.signal(stop, lambda *_: os.kill(pgbouncer.pid, signal.SIGINT))
    ThreadingHTTPServer.address_family = socket.AF_INET6 if ":" in os.environ["POD_IP"] else socket.AF_INET
    threading.Thread(target=ThreadingHTTPServer(("", int("@{metrics-port}")), Metrics).serve_forever, daemon=True).start()
    threading.Thread(target=watch, args=(pgbouncer.pid, secrets), daemon=True).start()
    sys.exit(pgbouncer.wait())


main()
