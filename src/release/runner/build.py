"""A copy of the build: a clone in the user's cache, which one runner uses at a time.

The next runner checks out its own commit there. Git touches only the files that differ, so the copy
keeps its images and servers unless their sources have changed.
"""

import fcntl
import itertools
import os
import re
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from compiled import SOURCES, copy_classes
from host import CACHE, Refusal, git, machine, read

KEEP_SECONDS = 7 * 24 * 3600
PRODUCT = ("src/main/", "src/launcher/", "templates/", "pom.xml")


def remove(*paths: Path) -> None:
    subprocess.run(["rm", "-rf", "--", *paths], check=True)


def reserve() -> tuple[Path, int]:
    """Returns the first free copy, and the descriptor that locks it."""
    numbers = itertools.count()
    while True:
        folder = CACHE / str(next(numbers))
        descriptor = os.open(folder.with_suffix(".lock"), os.O_CREAT | os.O_WRONLY, 0o644)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return folder, descriptor
        except BlockingIOError:
            os.close(descriptor)


class Build:
    def __init__(self, commit: str, is_compiled: bool) -> None:
        self.commit = commit
        # Child processes inherit the lock, because they may outlive a killed runner.
        self.folder, self.lock = reserve()
        self.target = self.folder / "target"
        self._check_out()
        if is_compiled:
            self._remove_classes()
            copy_classes(commit, self.folder)
        else:
            self._once("classes", self._version(*SOURCES), self._compile)
        self._once("class-path", self._version("pom.xml"), self._resolve)

    def class_path(self) -> str:
        return f"{self.target}/test-classes:{self.target}/classes:{read(self.target / 'class-path').strip()}"

    def maven_properties(self) -> list[str]:
        """Returns what Surefire tells the tests that start Maven themselves."""
        homes = re.findall(r"Maven home: (.*)", self.run("mvn", "--batch-mode", "--version"))
        repositories = re.findall(r"([^:]*)/org/junit/platform/junit-platform-launcher/", self.class_path())
        return [f"maven.home={homes[0]}", f"maven.repo.local={repositories[0]}", "maven.offline=offline false"]

    def prepare(self, with_control_plane: bool) -> None:
        """Builds what tests need besides the classes. Some need the servers' jars even without nodes."""
        self._once("command", self._version(*PRODUCT), self._pack)
        for module in self.folder.glob("src/nodes/servers/*/pom.xml"):
            self._remove_changed_server(module.parent.name)
        # "prepare" does nothing while a prerequisite is missing.
        missing = self.run("bash", "src/nodes/cluster.sh", "missing")
        key = self._version("src/nodes/servers/", "src/nodes/cluster.sh", "src/kube/") + missing
        self._once("servers", key, lambda: self._build("the servers", "bash", "src/nodes/cluster.sh", "prepare"))
        if with_control_plane:
            self._maven("the control plane", "-Pcluster", "exec:exec@control-plane")

    def run(self, *command: str | Path) -> str:
        done = subprocess.run(command, cwd=self.folder, pass_fds=[self.lock], capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise Refusal(f"{done.stdout}{done.stderr}{command[0]} failed in {self.folder}")
        return done.stdout

    def _check_out(self) -> None:
        git("init", "--quiet", self.folder)
        remove(*self.folder.glob(".git/*.lock"))
        self.run("git", "-c", "gc.auto=0", "fetch", "--update-shallow", Path.cwd(), self.commit)
        self.run("git", "checkout", "--force", "-B", "tested", self.commit)
        self.run("git", "clean", "-dfx", "--exclude=/target")
        self.target.mkdir(exist_ok=True)
        expired = (logs for logs in self.target.glob("nodes-*") if logs.stat().st_mtime < time.time() - KEEP_SECONDS)
        remove(*expired, *self.target.glob("packed.*"))

    def _version(self, *paths: str) -> str:
        """Returns git's listing of these files and folders, which changes with their content."""
        return git("ls-tree", self.commit, "--", *paths)

    def _once(self, name: str, key: str, action: Callable[[], None]) -> None:
        stamp = self.target / f"{name}.stamp"
        if not stamp.exists() or read(stamp) != key:
            remove(stamp)
            action()
            stamp.write_text(key)

    def _build(self, what: str, *command: str) -> None:
        print(f"building {what} in {self.folder}")
        with machine():
            self.run(*command)

    def _maven(self, what: str, *arguments: str) -> None:
        self._build(what, "mvn", "--batch-mode", "--quiet", *arguments)

    def _remove_classes(self) -> None:
        names = ("classes.stamp", "classes", "test-classes", "generated-sources", "maven-status")
        remove(*(self.target / name for name in names))

    def _remove_changed_server(self, module: str) -> None:
        """Maven would leave the jars of the old versions beside the new ones."""
        key = self._version("src/nodes/servers/pom.xml", f"src/nodes/servers/{module}/pom.xml")
        self._once(module, key, lambda: remove(self.target / "servers.stamp", self.target / "servers" / module))

    def _compile(self) -> None:
        self._remove_classes()
        self._maven("the classes", "test-compile")

    def _resolve(self) -> None:
        goal = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"
        self._maven("the class path", goal, "-Dmdep.outputFile=target/class-path")

    def _pack(self) -> None:
        remove(*self.target.glob("statefulstack-*"))
        self._maven("the packed command", "exec:exec@launcher", "jar:jar", "shade:shade@default", "assembly:single@command")
