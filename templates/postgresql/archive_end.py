"""archive_end.py START: prints how far a WAL archive can be replayed from that file, as TIME VERSION GAP.

The input is pgBackRest's JSON listing, with one file on each line. TIME is when the last reachable file was uploaded, and VERSION is
PostgreSQL's major version. GAP is the file after which something is missing. Each is a dash if there is none.
"""

import re
import sys
import time

SEGMENT = re.compile(r'"(\d+)-\d+\\?/.*/([0-9A-F]{24})-[0-9a-f]{40}.*"time":(\d+)')
HISTORY = re.compile(r"/([0-9A-F]{8})\.history")
# Of initdb's default size, 16 MB.
SEGMENTS_PER_LOG = 256


def number(name: str) -> int:
    """A new timeline continues the numbers of its parent."""
    return int(name[8:16], 16) * SEGMENTS_PER_LOG + int(name[16:], 16)


def timeline(name: str) -> int:
    return int(name[:8], 16)


def main() -> None:
    start = sys.argv[1]
    uploaded: dict[str, int] = {}
    histories: set[int] = set()
    version = "-"
    for line in sys.stdin:
        if found := SEGMENT.search(line):
            version = found[1]
            if found[2] >= start:
                uploaded[found[2]] = int(found[3])
        elif found := HISTORY.search(line):
            histories.add(timeline(found[1]))
    # PostgreSQL finds no timeline after one whose history file is missing.
    newest = timeline(start)
    while newest + 1 in histories:
        newest += 1
    last, end, has_gap = start, 0, False
    for name in sorted(uploaded, key=number):
        if timeline(name) > newest or number(name) > number(last) + 1:
            has_gap = True
        else:
            last, end = max(last, name, key=number), max(end, uploaded[name])
    print(time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(end)) if end else "-", version, last if has_gap else "-")


main()
