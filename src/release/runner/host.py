"""Locks, files and git. All of a user's runners share the locks, and the kernel releases those of a killed one."""

import fcntl
import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "statefulstack/release-tests"


class Refusal(Exception):
    """A problem that the user must fix."""


def git(*arguments: str | Path) -> str:
    return subprocess.check_output(["git", *arguments], encoding="utf-8").rstrip("\n")


@contextmanager
def lock(name: str, mode: int = fcntl.LOCK_EX) -> Iterator[None]:
    with (CACHE / f"{name}.lock").open("w") as file:
        fcntl.flock(file, mode)
        yield


@contextmanager
def machine(alone: bool = False) -> Iterator[None]:
    """Reserves the machine for a test or a build. Nothing new starts while a test waits to run alone."""
    with ExitStack() as held:
        with lock("queue"):
            held.enter_context(lock("machine", fcntl.LOCK_EX if alone else fcntl.LOCK_SH))
        yield


def read(file: Path) -> str:
    """Returns the file's text, which is empty if the file does not exist."""
    try:
        return file.read_text(encoding="utf-8-sig")
    except FileNotFoundError:
        return ""
    except UnicodeDecodeError as problem:
        raise Refusal(f"{file} is not UTF-8") from problem


def replace(file: Path, text: str) -> None:
    """Writes a file atomically."""
    if read(file) != text:
        new = file.with_name(f".{file.name}.{os.getpid()}")
        new.write_text(text, encoding="utf-8")
        new.replace(file)
