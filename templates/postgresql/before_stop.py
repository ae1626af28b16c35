"""The preStop hook: a primary takes a checkpoint and switches over while it still serves clients.

After SIGTERM, Patroni would write all dirty buffers during the downtime, and let its lock expire meanwhile.
It would also choose the next primary without regard to the copies of failover slots.
"""

import json
import os
import ssl
import subprocess
import time
from contextlib import suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from pathlib import Path
from typing import Any

from peers import other_members, psql

HAS_SLOTS = Path(__file__).with_name("slots.py").exists()
if HAS_SLOTS:
    import slots

API_CA = "@{api-ca}"
STOPPING = Path(os.environ["PATRONICTL_CONFIG_FILE"]).with_name("stopping")
LOG = Path("/proc/1/fd/2")
# With synchronous replication, Patroni promotes only a synchronous standby.
STANDBYS = """SELECT application_name FROM pg_stat_replication
  WHERE state = 'streaming' AND (sync_state <> 'async' OR current_setting('synchronous_standby_names') = '')
  ORDER BY replay_lsn DESC NULLS LAST, backend_start DESC"""

# These three count from the start of the hook. The rest of the grace period is for the shutdown.
CHECKPOINT_SECONDS = 120
COPY_SECONDS = 60
HANDOVER_SECONDS = 200
# In a full stop, the standbys' hooks start within this time.
SETTLE_SECONDS = 2
MAX_REFUSALS = 3


def say(text: str) -> None:
    """Writes to the container's log, because Kubernetes discards a hook's output."""
    with suppress(OSError), LOG.open("a") as log:
        print("before_stop.py:", text, file=log)


def patroni(path: str) -> dict[str, Any]:
    """Returns an empty answer unless the status is 200."""
    api = HTTPConnection("127.0.0.1", 8008, timeout=10)
    if API_CA:
        context = ssl.create_default_context(cafile=API_CA)
        # From 3.13 on, Python would reject a CA without the key usage extension, which the servers accept.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        api = HTTPSConnection("127.0.0.1", 8008, timeout=10, context=context)
    with suppress(OSError, HTTPException, ValueError):
        api.request("GET", path)
        response = api.getresponse()
        if response.status == 200:
            return dict(json.load(response))
    return {}


def standbys() -> dict[str, str]:
    """Returns the hosts, the least lag first. Among equals, the one that connected last has probably been updated already."""
    hosts = other_members()
    return {name: hosts[name] for name in psql(STANDBYS).splitlines() if name in hosts}


def survey() -> tuple[list[str], list[str]]:
    """Returns the standbys that can take over, and those that lack a failover slot. One that stops too is neither."""
    missing = slots.missing_copies(slots.state()) if HAS_SLOTS else {}
    fit: list[str] = []
    unfit: list[str] = []
    for name, host in standbys().items():
        stays = ""
        with suppress(subprocess.SubprocessError):
            stays = psql(f"SELECT pg_stat_file('{STOPPING}', true) IS NULL", host)
        if missing.get(name) and stays != "f":
            unfit.append(name)
        elif stays == "t":
            fit.append(name)
    return fit, unfit


def promotable(names: list[str]) -> list[str]:
    """A standby streams for some seconds before it joins the quorum. A switchover to it would then leave no primary."""
    if patroni("/config").get("synchronous_mode") != "quorum":
        return names
    quorum = {member["name"] for member in patroni("/cluster").get("members", []) if member["role"] == "quorum_standby"}
    return [name for name in names if name in quorum]


def switch_over(successor: str) -> bool:
    """Returns false after a refusal. Patroni reports an unknown status if it is still at work after 20 seconds."""
    say("switching over to " + successor)
    command = ["patronictl", "switchover", "--force", "--leader", os.environ["POD_NAME"], "--candidate", successor]
    output = subprocess.run(command, check=False, capture_output=True, text=True, timeout=40).stdout
    return "ed over to" in output or "status unknown" in output


def keep_from_promotion(names: list[str]) -> None:
    say("no switchover; these standbys lack a failover slot, and wait for this primary to return: " + ", ".join(names))
    for name in names:
        with suppress(subprocess.SubprocessError):
            slots.await_primary(other_members()[name])
    for _ in range(20):
        members = patroni("/cluster").get("members", [])
        if all(member.get("tags", {}).get("nofailover") for member in members if member["name"] in names):
            return
        time.sleep(1)


def hand_over() -> None:
    start = time.monotonic()
    status = patroni("/primary")
    if not status or status.get("pause") or not standbys():
        return
    say("taking a checkpoint")
    with suppress(subprocess.SubprocessError):
        psql("CHECKPOINT", seconds=CHECKPOINT_SECONDS)
    time.sleep(max(0, start + SETTLE_SECONDS - time.monotonic()))
    refusals = 0
    unfit: list[str] = []
    while refusals < MAX_REFUSALS and time.monotonic() < start + HANDOVER_SECONDS:
        # The server rejects sessions during the switchover's shutdown, in which Patroni must go on renewing the lock.
        with suppress(subprocess.SubprocessError):
            fit, unfit = survey()
            if successors := promotable(fit):
                refusals += not switch_over(successors[refusals % len(successors)])
            elif not (fit or unfit) or time.monotonic() > start + COPY_SECONDS:
                break
        if not patroni("/leader"):
            return
        time.sleep(1)
    if unfit:
        keep_from_promotion(unfit)


if __name__ == "__main__":
    STOPPING.touch()
    with suppress(subprocess.SubprocessError):
        hand_over()
