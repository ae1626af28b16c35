"""The commit under test."""

import subprocess
from functools import cache

from host import git

# The runner's own output. Committing it must not undo the passes that it records.
RECORDS = (
    "src/release/results.tsv",
    "src/release/stages.tsv",
    "src/doc/reference/reliability.md",
    "src/doc/contributing/test-design.md",
)
WITHOUT_RECORDS = tuple(f":!{file}" for file in RECORDS)


def head() -> str:
    return git("rev-parse", "HEAD")


@cache
def is_same(recorded: str, commit: str) -> bool:
    """Whether two commits differ at most in the records. A commit that this clone lacks is another one."""
    command = ["git", "diff", "--quiet", recorded, commit, "--", *WITHOUT_RECORDS]
    return subprocess.run(command, stderr=subprocess.DEVNULL, check=False).returncode == 0
