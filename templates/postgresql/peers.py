"""Runs SQL as the superuser, in this member or in another."""

import json
import os
import subprocess
from pathlib import Path

NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """@{no-timeouts}"""], text=True)
VERIFICATION = "@{verification}"


def psql(script: str, host: str = "", seconds: float = 10) -> str:
    variables = {"PGOPTIONS": NO_TIMEOUTS + " -c search_path=pg_catalog -c log_statement=none"}
    if host:
        stack = json.loads(Path(__file__).with_name("stack.json").read_text())
        variables.update(dict(each.split("=") for each in VERIFICATION.split()))
        variables.update(PGHOST=host, PGPASSWORD=Path(stack["passwords"]["postgres"]).read_text().rstrip("\r\n"))
    return subprocess.check_output(
        ["psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", "dbname=postgres connect_timeout=3"],
        input=script,
        env={**os.environ, **variables},
        stderr=subprocess.PIPE,
        text=True,
        timeout=seconds,
    ).strip()


def other_members() -> dict[str, str]:
    """Returns the host of each pod."""
    hosts = {host.split(".")[0]: host for host in Path("@{members}").read_text().split()}
    return {name: host for name, host in hosts.items() if name != os.environ["POD_NAME"]}
