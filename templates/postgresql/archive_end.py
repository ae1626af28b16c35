"""archive_end.py START...: prints how far a WAL archive can be replayed from each of these files, as TIME VERSION GAP.

The input is pgBackRest's JSON listing, with one file on each line. GAP is the file after which something is missing, and VERSION is
PostgreSQL's major version. TIME is the last commit before a gap, or else when the last file was uploaded. Each is a dash if there is none.
"""

import ctypes
import functools
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

SEGMENT = re.compile(r'"((\d+)-\d+\\?/.*/([0-9A-F]{24})-[0-9a-f]{40}[^"]*).*"time":(\d+)')
HISTORY = re.compile(r"/([0-9A-F]{8})\.history")
COMMIT = re.compile(r"desc: COMMIT (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)")
# Of initdb's default size.
SEGMENT_BYTES = 16 << 20
SEGMENTS_PER_LOG = 256
# How many files before a gap are searched for a commit.
SEARCHED = 16


class Segment(NamedTuple):
    number: int
    name: str
    path: str
    uploaded: int


def number(name: str) -> int:
    """A new timeline continues the numbers of its parent."""
    return int(name[8:16], 16) * SEGMENTS_PER_LOG + int(name[16:], 16)


def timeline(name: str) -> int:
    return int(name[:8], 16)


@functools.cache
def last_commit(segment: Segment) -> str | None:
    """Raises OSError if the file cannot be read, such as one of another major version."""
    path = f"archive/{os.environ.get('PGBACKREST_STANZA')}/{segment.path}"
    packed = subprocess.run(["pgbackrest", "repo-get", path], capture_output=True, check=False).stdout
    # pgBackRest needs this library too. The image may lack the program zstd.
    data = ctypes.create_string_buffer(SEGMENT_BYTES)
    size = ctypes.CDLL("libzstd.so.1").ZSTD_decompress(data, ctypes.c_size_t(SEGMENT_BYTES), packed, ctypes.c_size_t(len(packed)))
    if size != SEGMENT_BYTES:
        raise OSError(f"cannot read {path}")
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, segment.name)
        file.write_bytes(data.raw)
        # It fails at the end of the file, where a record continues.
        command = ["pg_waldump", "--rmgr=Transaction", str(file)]
        records = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, "TZ": "UTC"}).stdout
    return max((f"{day}T{clock}Z" for day, clock in COMMIT.findall(records)), default=None)


def end_of(reached: list[Segment], has_gap: bool) -> str:
    if not reached:
        return "-"
    if has_gap:
        # Before a gap, the archiver has often lagged, so a file's upload can be hours later than its commits.
        try:
            return next(filter(None, map(last_commit, reversed(reached[-SEARCHED:]))), "-")
        except OSError:
            pass
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(max(segment.uploaded for segment in reached)))


def replay(start: str, segments: list[Segment], histories: set[int]) -> tuple[str, str]:
    # PostgreSQL finds no timeline after one whose history file is missing.
    newest = timeline(start)
    while newest + 1 in histories:
        newest += 1
    last, position, has_gap = start, number(start), False
    reached: list[Segment] = []
    for segment in segments:
        if segment.name < start:
            continue
        if timeline(segment.name) > newest or segment.number > position + 1:
            has_gap = True
        else:
            reached.append(segment)
            if segment.number > position:
                last, position = segment.name, segment.number
    return end_of(reached, has_gap), last if has_gap else "-"


def main() -> None:
    segments: list[Segment] = []
    histories: set[int] = set()
    version = "-"
    for line in sys.stdin:
        if found := SEGMENT.search(line):
            version = found[2]
            segments.append(Segment(number(found[3]), found[3], found[1].replace("\\", ""), int(found[4])))
        elif found := HISTORY.search(line):
            histories.add(timeline(found[1]))
    segments.sort()
    for start in sys.argv[1:]:
        end, gap = replay(start, segments, histories)
        print(end, version, gap)


main()
