"""Measures a whole process."""

import math
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

type Arguments = Sequence[str | Path]


class CommandError(Exception):
    """A command failed. The message has the end of its output."""


@dataclass(frozen=True)
class Usage:
    """The wall time, which is infinite after a timeout, and the peak resident memory."""

    seconds: float
    megabytes: float


def measure(
    command: Arguments,
    timeout: float = 600,
    variables: Mapping[str, str] | None = None,
    directory: Path | None = None,
    exit_codes: Sequence[int] = (0,),
    expected: str = "",
) -> Usage:
    """Runs the command, which must succeed and print the expected string: a failure would look fast."""
    reader, writer = os.pipe()
    with tempfile.TemporaryFile() as out, open(reader, "rb") as descendants:
        start = time.perf_counter()
        process = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=out,
            cwd=directory,
            env={**os.environ, **(variables or {})},
            pass_fds=[writer],
        )
        os.close(writer)
        timer = threading.Timer(timeout, os.kill, [process.pid, signal.SIGKILL])
        timer.start()
        try:
            _, status, usage = os.wait4(process.pid, 0)
        except KeyboardInterrupt:
            process.kill()
            raise
        finally:
            timer.cancel()
        seconds = time.perf_counter() - start
        process.returncode = os.waitstatus_to_exitcode(status)
        # The launcher builds its cache in the background, which would slow down the next case. That process holds the pipe open.
        descendants.read()
        out.seek(0)
        if seconds >= timeout:
            seconds = math.inf
        # Line by line, because this process's peak memory is the floor of what its children report.
        elif process.returncode not in exit_codes or (expected and not any(expected.encode() in line for line in out)):
            out.seek(max(0, out.seek(0, os.SEEK_END) - 4000))
            problem = f"did not print {expected!r}" if process.returncode in exit_codes else f"exited with code {process.returncode}"
            raise CommandError(f"{out.read().decode(errors='replace')}\n{shlex.join(map(str, command))} {problem}")
    return Usage(seconds, usage.ru_maxrss / (1 << 20 if sys.platform == "darwin" else 1 << 10))
