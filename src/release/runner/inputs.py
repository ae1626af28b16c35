"""Hashes what a test's result depends on. A file that no rule here names is an input of every test."""

import hashlib
import io
import re
import subprocess
import tarfile
from collections.abc import Iterable
from functools import cache, cached_property
from pathlib import PurePosixPath

from host import git

ALL = "all"
# How the names of each system's packages, folders and images begin.
SYSTEMS = {
    "cassandra": "cassandra",
    "elasticsearch": "elasticsearch|opensearch",
    "etcd": "etcd",
    "kafka": "kafka|apache-kafka|cp-kafka|kcat|connect",
    "postgresql": "postgresql",
    "rabbitmq": "rabbitmq",
    "valkey": "valkey|redis",
    "zookeeper": "zookeeper",
}
SHARED_IMAGES = {"applications", "backup", "busybox", "client", "frameworks", "monitoring"}
SORTED_BY_SYSTEM = re.compile(
    r"(golden(/monitoring)?|templates|src/main/java/dev/statefulstack|src/main/texts/settings(/types)?"
    r"|src/nodes(/images/files|/images|/servers)?|src/test/charts)/"
)
OWNERS = {"golden/connect/captured-database.approved.diff": "postgresql"}
NO_INPUT = re.compile(r"[^/]*\.md$|(\.ci|\.github|golden/released|src/(benchmark|doc|it|release|settings|site))/")
TESTS = "src/test/java/"
EXTENSIONS = "src/test/resources/META-INF/services/"


def system_named(name: str) -> str | None:
    return next((system for system, names in SYSTEMS.items() if re.match(rf"({names})\b", name)), None)


def systems_of(images: Iterable[str]) -> str:
    """Returns the systems of these image scripts, with commas; ALL if there is none, or an unknown one."""
    systems = {system_named(image) or ALL for image in images if image not in SHARED_IMAGES}
    return ALL if not systems or ALL in systems else ",".join(sorted(systems))


@cache
def is_input(path: str, systems: str) -> bool:
    if NO_INPUT.match(path) or (path.startswith(TESTS) and path.endswith(".java")):
        return False
    folder = SORTED_BY_SYSTEM.match(path)
    owner = OWNERS.get(path) or (system_named(path[folder.end() :]) if folder else None)
    return owner is None or systems == ALL or owner in systems.split(",")


class Inputs:
    """The files of one commit."""

    def __init__(self) -> None:
        self.commit = git("rev-parse", "HEAD")
        entries = (entry.split("\t", 1) for entry in git("ls-tree", "-rz", self.commit).split("\0") if entry)
        self.blobs = {path: blob for blob, path in entries}

    def of_folders(self, *prefixes: str) -> str:
        return self._hash(path for path in self.blobs if path.startswith(prefixes))

    def of_test(self, test: str, systems: str) -> str:
        source = f"/{test.split('#')[0]}.java"
        pending = {path for path in self._uses if path.endswith(source) or path.startswith(EXTENSIONS)}
        code: set[str] = set()
        while pending:
            code |= pending
            pending = {used for path in pending for used in self._uses[path]} - code
        return self._hash(path for path in self.blobs if path in code or is_input(path, systems))

    def _hash(self, paths: Iterable[str]) -> str:
        return hashlib.sha256("".join(f"{self.blobs[path]} {path}\0" for path in paths).encode()).hexdigest()[:16]

    @cached_property
    def _uses(self) -> dict[str, set[str]]:
        """Maps each test source to those whose class it names, if it also names their package."""
        texts = {}
        archive = subprocess.check_output(["git", "archive", self.commit, "src/test"])
        with tarfile.open(fileobj=io.BytesIO(archive)) as files:
            for entry in files:
                if entry.name.startswith((TESTS, EXTENSIONS)) and (file := files.extractfile(entry)):
                    texts[entry.name] = re.sub(r"\{@(link|code) [\w.#]+}", "", file.read().decode(errors="replace"))
        sources = {path: PurePosixPath(path.removeprefix(TESTS)) for path in texts}
        classes = [(path, ".".join(source.parent.parts), source.stem) for path, source in sources.items()]
        uses = {}
        for user, text in texts.items():
            words = set(re.findall(r"\w+", text))
            uses[user] = {path for path, package, name in classes if name in words and package in text}
        return uses
