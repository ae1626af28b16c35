"""Lets logical slots with the failover flag follow the primary. PostgreSQL copies them to the standbys, and this does the rest.

member.py calls start(). As a program, it prints what is wrong.
"""

import json
import os
import re
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from peers import other_members, psql

STATE = """SELECT json_build_object(
  'isStandby', pg_is_in_recovery(),
  'receiver', (SELECT pid FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'synchronous', current_setting('synchronous_standby_names'),
  'awaited', current_setting('synchronized_standby_slots'),
  'slots', ARRAY(SELECT s FROM pg_replication_slots s WHERE NOT temporary))"""
# Only the title of a logical sender has a database between the user and the address.
LOGICAL_SENDER = re.compile(rb"^postgres: .*walsender \S+ .+ (\S+\(\d+\)|\[local\])")
# While this file is new, member.py keeps the standby from promotion. It has the PID of the WAL receiver.
AWAITS_PRIMARY = Path(os.environ["PGDATA"]).with_name("awaits-primary")


def state(host: str = "") -> dict[str, Any]:
    return dict(json.loads(psql(STATE, host)))


def await_primary(host: str) -> None:
    """Keeps that standby from promotion until it streams over a new connection."""
    psql(f"COPY (SELECT pid FROM pg_stat_wal_receiver) TO '{AWAITS_PRIMARY}'", host)


def awaited_slots(own: dict[str, Any], others: list[str]) -> str:
    """Returns the slots of the members that could be promoted. A consumer must get no change that one of them lacks."""
    if not others:
        return ""
    # Patroni quotes each name, because it has a dash. A standby prepares for its own promotion.
    synchronous = [] if own["isStandby"] else re.findall(r'"([^"]+)"', own["synchronous"])
    names = {member.replace("-", "_") for member in synchronous or others} & {slot["slot_name"] for slot in own["slots"]}
    return ",".join(sorted(names)) or str(own["awaited"])


def maintain() -> None:
    own = state()
    awaited = awaited_slots(own, list(other_members()))
    if awaited != own["awaited"]:
        psql(f"ALTER SYSTEM SET synchronized_standby_slots = '{awaited}'; SELECT pg_reload_conf()")
    # A former primary's own slot blocks the copy. Patroni also starts a crashed primary as a standby, which streams from nobody.
    for slot in own["slots"] if own["receiver"] else []:
        if slot["failover"] and not slot["synced"]:
            psql(f"SELECT pg_drop_replication_slot('{slot['slot_name']}') WHERE pg_is_in_recovery()")
            print("slots.py: dropped the former primary's slot", slot["slot_name"], flush=True)
    if own["receiver"] and AWAITS_PRIMARY.exists() and AWAITS_PRIMARY.read_text().strip() not in ("", str(own["receiver"])):
        AWAITS_PRIMARY.unlink()


def release_shutdown() -> None:
    """A shutdown waits until each consumer confirms the end of the WAL, which it may never do. Its slot keeps the rest."""
    if "stopping" in Path(os.environ["PGDATA"], "postmaster.pid").read_text().split():
        for title in Path("/proc").glob("[0-9]*/cmdline"):
            with suppress(OSError):
                if LOGICAL_SENDER.match(title.read_bytes()):
                    os.kill(int(title.parent.name), signal.SIGTERM)


def repeat(step: Callable[[], None], seconds: float) -> None:
    while True:
        # The server is often down, and logs the statements that it rejects.
        with suppress(OSError, ValueError, subprocess.SubprocessError):
            step()
        time.sleep(seconds)


def start() -> None:
    for task in (maintain, 2), (release_shutdown, 0.5):
        threading.Thread(target=repeat, args=task, daemon=True).start()


def usable(member: dict[str, Any]) -> set[str]:
    return {
        slot["slot_name"]
        for slot in member["slots"]
        if slot["failover"] and not slot["invalidation_reason"] and (slot["synced"] or not member["isStandby"])
    }


def missing_copies(own: dict[str, Any]) -> dict[str, set[str]]:
    """Returns the slots that each standby is not known to have. Empty unless this is a primary with such slots."""
    missing = {}
    for name, host in other_members().items() if usable(own) and not own["isStandby"] else []:
        missing[name] = usable(own)
        with suppress(subprocess.SubprocessError):
            missing[name] -= usable(state(host))
    return missing


def check() -> None:
    own = state()
    for member, slots in missing_copies(own).items():
        for name in sorted(slots):
            print("uncopied", name, member)
    for slot in [] if own["isStandby"] else own["slots"]:
        if slot["slot_type"] == "logical" and slot["invalidation_reason"]:
            print("invalid", slot["slot_name"], slot["invalidation_reason"])
    if own["awaited"] != awaited_slots(own, list(other_members())):
        print("outdated")


if __name__ == "__main__":
    # Patroni's health check reports a server that is down.
    if subprocess.run(["pg_isready", "-q"], check=False).returncode not in (1, 2):
        check()
    print("slots checked")
