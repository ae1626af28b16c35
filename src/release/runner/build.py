"""A copy of the build: a clone in the user's cache, which one runner uses at a time.

The next runner checks out its own commit there. Git touches only the files that differ, so the copy
keeps its images and servers unless their inputs have changed.
"""

import fcntl
import hashlib
import itertools
import os
import re
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from compiled import SOURCES, copy_classes
from host import CACHE, Refusal, git, lock, machine, read
from inputs import Inputs

KEEP_SECONDS = 7 * 24 * 3600
ARCHIVE = "statefulstack-*-bin.tar.gz"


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
    def __init__(self, inputs: Inputs, is_compiled: bool) -> None:
        self.inputs = inputs
        # Child processes inherit the lock, because they may outlive a killed runner.
        self.folder, self.lock = reserve()
        self.target = self.folder / "target"
        self._check_out()
        if is_compiled:
            self._remove_classes()
            copy_classes(inputs, self.folder)
        else:
            self._once("classes", inputs.of_folders(*SOURCES), self._compile)
        self._once("class-path", inputs.of_folders("pom.xml"), self._resolve)

    def class_path(self) -> str:
        return f"{self.target}/test-classes:{self.target}/classes:{read(self.target / 'class-path').strip()}"

    def maven_properties(self) -> list[str]:
        """Returns what Surefire tells the tests that start Maven themselves."""
        homes = re.findall(r"Maven home: (.*)", self.run("mvn", "--batch-mode", "--version"))
        repositories = re.findall(r"([^:]*)/org/junit/platform/junit-platform-launcher/", self.class_path())
        return [f"maven.home={homes[0]}", f"maven.repo.local={repositories[0]}", "maven.offline=offline false"]

    def prepare(self, with_control_plane: bool) -> None:
        """Builds what tests need besides the classes. Some need the servers' jars even without nodes."""
        self._pack()
        for module in self.folder.glob("src/nodes/servers/*/pom.xml"):
            self._remove_changed_server(module.parent.name)
        # "prepare" does nothing while a prerequisite is missing.
        missing = self.run("bash", "src/nodes/cluster.sh", "missing")
        key = self.inputs.of_folders("src/nodes/servers/", "src/nodes/cluster.sh", "src/kube/") + missing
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
        self.run("git", "-c", "gc.auto=0", "fetch", "--update-shallow", Path.cwd(), self.inputs.commit)
        self.run("git", "checkout", "--force", "-B", "tested", self.inputs.commit)
        self.run("git", "clean", "-dfx", "--exclude=/target")
        self.target.mkdir(exist_ok=True)
        expired = (logs for logs in self.target.glob("nodes-*") if logs.stat().st_mtime < time.time() - KEEP_SECONDS)
        remove(*expired, *self.target.glob("packed.*"), *self.target.glob("statefulstack-*"))

    def _once(self, name: str, key: str, action: Callable[[], None]) -> None:
        stamp = self.target / f"{name}.stamp"
        if read(stamp) != key:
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
        key = self.inputs.of_folders("src/nodes/servers/pom.xml", f"src/nodes/servers/{module}/pom.xml")
        self._once(module, key, lambda: remove(self.target / "servers.stamp", self.target / "servers" / module))

    def _compile(self) -> None:
        self._remove_classes()
        self._maven("the classes", "test-compile")

    def _resolve(self) -> None:
        goal = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"
        self._maven("the class path", goal, "-Dmdep.outputFile=target/class-path")

    def _pack(self) -> None:
        """Packs the command, unless any copy has packed the same classes."""
        product = hashlib.sha256(self.inputs.of_folders("pom.xml", "src/launcher/").encode())
        for file in sorted(self.target.glob("classes/**/*")):
            if file.is_file():
                product.update(file.name.encode() + file.read_bytes())
        packed = CACHE / f"packed-{product.hexdigest()[:16]}"
        with lock("pack"):
            remove(*(old for old in CACHE.glob("packed-*") if old.stat().st_mtime < time.time() - KEEP_SECONDS))
            if not any(packed.glob(ARCHIVE)):
                self._maven("the packed command", "exec:exec@launcher", "jar:jar", "shade:shade@default", "assembly:single@command")
                packed.mkdir(exist_ok=True)
                archive = next(self.target.glob(ARCHIVE))
                archive.replace(packed / archive.name)
            shutil.copy(next(packed.glob(ARCHIVE)), self.target)
