"""Lists and starts tests, through the test classes ReleaseTests and ReleaseTestLauncher."""

import os
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from build import Build
from host import CACHE, Refusal, git, read, replace
from results import Stage, read_stages

JAVA = Path(os.environ["JAVA_HOME"], "bin/java") if os.environ.get("JAVA_HOME") else "java"
# Tests with a cluster mostly wait, so the second compiler would only take time from the servers.
WAITING = ("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=200m")
COMPUTING = ("-XX:+UseSerialGC", "-Xmn1g")
# As for Surefire in pom.xml.
ENVIRONMENT = {"STATEFULSTACK_CACHE": "off"}


class Test(NamedTuple):
    name: str
    tag: str
    selector: str

    def has_control_plane(self) -> bool:
        return "ClusterTest#" in self.name

    def mostly_waits(self) -> bool:
        return any(f"{kind}Test#" in self.name for kind in ("Nodes", "Cluster", "Docker"))


class Run(NamedTuple):
    outcome: str
    seconds: int
    stages: list[Stage]


def list_tests(commit: str, build: Callable[[], Build]) -> list[Test]:
    file = CACHE / ("tests-" + git("rev-parse", f"{commit}:src/test/java"))
    if not file.exists():
        replace(file, build().run(JAVA, *WAITING, "-cp", build().class_path(), "dev.statefulstack.ReleaseTests"))
    return [Test(*line.split("\t")) for line in read(file).splitlines()]


def launch(build: Build, test: Test, properties: list[str]) -> Run:
    # Not in target, which Maven cleans.
    logs = Path(git("rev-parse", "--git-common-dir"), "release-tests", test.name.replace("#", ".")).resolve()
    logs.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix=time.strftime("%Y%m%d-%H%M%S-"), dir=logs))
    record = folder / "record"
    record.mkdir()
    options = [*(WAITING if test.mostly_waits() else COMPUTING), "-ea"]
    options += [f"-D{each}" for each in ("samples=large", *build.maven_properties(), *properties, f"nodes.record={record}")]
    options += ["-cp", build.class_path()]
    print(f"running {test.name} in {build.folder}; its log is {folder}/log")
    begin = time.monotonic()
    with (folder / "log").open("w") as log:
        subprocess.run(
            [JAVA, *options, "dev.statefulstack.ReleaseTestLauncher", test.selector, folder / "outcome"],
            cwd=build.folder,
            env=os.environ | ENVIRONMENT,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            pass_fds=[build.lock],
            check=False,
        )
    outcome = read(folder / "outcome").strip() or "failed"
    try:
        stages = [stage._replace(test=test.name) for stage in read_stages(record / "stages.tsv")]
    except Refusal as problem:
        print(problem)
        outcome, stages = "failed", []
    return Run(outcome, round(time.monotonic() - begin), stages)
