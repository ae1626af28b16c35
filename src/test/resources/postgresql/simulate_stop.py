"""simulate_stop.py OWN_STATE STANDBY...: runs the hook with a simulated clock and members, and prints what it does.

A standby's name is its state.
"""

import importlib
import os
import subprocess
import sys
from types import SimpleNamespace

own, *standbys = sys.argv[1:]
state = SimpleNamespace(now=0, leads_until=1000, is_down=False)


def psql(script, host="", seconds=10):
    if state.is_down or host == "silent":
        raise subprocess.CalledProcessError(2, "psql")
    if script == "CHECKPOINT":
        print("checkpoint")
        if own == "hung":
            sleep(seconds)
            raise subprocess.TimeoutExpired("psql", seconds)
    if host:
        return "f" if "stopping" in host else "t"
    return "\n".join(standbys)


def sleep(seconds):
    state.now += seconds


def patroni(path):
    if path == "/config":
        return {"synchronous_mode": "off" if own == "asynchronous" else "quorum"}
    if path == "/cluster":
        joins_at = {"joining": 7, "outside": 1000}
        roles = {name: "quorum_standby" if state.now >= joins_at.get(name, 0) else "replica" for name in standbys}
        return {"members": [{"name": name, "role": role, "tags": {"nofailover": True}} for name, role in roles.items()]}
    return {"pause": own == "paused"} if own != "standby" and state.now < state.leads_until else {}


def patronictl(command, **options):
    print("to:" + command[-1])
    if command[-1] == "refused":
        return SimpleNamespace(stdout="Switchover failed, details: 503, Switchover failed")
    state.is_down = True
    state.leads_until = 90 if own == "slow" else 0
    return SimpleNamespace(stdout="Switchover status unknown" if own == "slow" else "Successfully switched over to")


os.environ.update(POD_NAME="db-0", PATRONICTL_CONFIG_FILE="unused")
sys.path.insert(0, "templates/postgresql")
sys.modules["peers"] = SimpleNamespace(psql=psql, other_members=lambda: {name: name for name in standbys})
sys.modules["slots"] = SimpleNamespace(
    state=dict,
    missing_copies=lambda _: {name: {"slot"} for name in standbys if "uncopied" in name},
    await_primary=lambda host: print("hold:" + host),
)
hook = importlib.import_module("before_stop")
hook.time = SimpleNamespace(monotonic=lambda: state.now, sleep=sleep)
hook.patroni, hook.say, subprocess.run = patroni, str, patronictl
hook.hand_over()
print(f"{state.now}s")
