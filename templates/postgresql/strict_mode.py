"""Decides whether commits wait while no standby streams. member.py applies the answer on the primary.

With three members, they do, so that no commit is on one disk only. With fewer, one member's restart would stop the writes.
Strict mode begins when a standby streams, because a new, restored or upgraded primary is alone until its data is copied.
This cannot be a setting in stack.json, which would restart all members when their number changes.

Source: patroni/patroni docs/replication_modes.rst.
"""

import re
from typing import Any

LEAST_MEMBERS = 3
STRICT = "synchronous_mode_strict"
# A scale-down sets this time, because the standbys can stop before the primary sees the new list of members.
NOT_BEFORE = "strict_mode_not_before"
WAITS_FOR_ANYONE = re.compile(r"(?m)^synchronous_standby_names = .*\*")


def changes(config: dict[str, Any], status: dict[str, Any], members: list[str], postgresql_conf: str, now: float) -> dict[str, Any]:
    """Returns a patch for Patroni's dynamic configuration, given the primary's status. It is empty if nothing needs to change."""
    has_standby = any(
        each["application_name"] in members and (each["state"], each["sync_state"]) == ("streaming", "quorum")
        for each in status.get("replication", [])
    )
    has_enough = len(members) >= LEAST_MEMBERS
    is_shrinking = has_enough and now < (config.get(NOT_BEFORE) or 0)
    is_strict = has_enough and not is_shrinking and (has_standby or config.get(STRICT) is True)
    # Patroni 4.1 keeps strict mode's "*" until a standby streams. Only a cycle without synchronous mode removes it.
    is_stuck = not is_strict and not has_standby and WAITS_FOR_ANYONE.search(postgresql_conf)
    wanted = {
        "synchronous_mode": "off" if is_stuck else "quorum",
        STRICT: is_strict,
        NOT_BEFORE: config[NOT_BEFORE] if is_shrinking else None,
    }
    return {key: value for key, value in wanted.items() if config.get(key) != value}
