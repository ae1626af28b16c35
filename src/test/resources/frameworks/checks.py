"""Prints the lines that FrameworksNodesTest reads."""

import os
import time

ENV = os.environ
APPLICATION = ENV["APPLICATION"]


def expect(name, expected, action):
    try:
        actual = action()
        result = "ok" if actual == expected else f"returned {actual!r}"
    except Exception as error:  # noqa: BLE001
        result = " ".join(f"{type(error).__name__} {error}".split())
    print(f"RESULT {name}: {result}", flush=True)


def soon(condition):
    """Returns whether the condition becomes true."""
    deadline = time.monotonic() + 180
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.5)
    return True
