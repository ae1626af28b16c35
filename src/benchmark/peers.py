#!/usr/bin/env python3
"""Times the packaged command against its peers: lint against kube-score, and run against helm template.

Each pair runs as whole processes, in turns, after a warm-up. Prints the medians and their ratios, and writes
target/benchmark/peers.json. Run "mvn package -DskipTests" first.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import asdict, dataclass
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
KUBE_SCORE = "github.com/zegl/kube-score/cmd/kube-score@v1.20.0"
HELM = "kubernetes-helm=4.2.0"  # conda-forge has no newer build

FLEET = """
for (int i = 0; i < %d; i++) {
    String namespace = "team-" + i;
    emit(StatefulStack.kafka("kafka").namespace(namespace).replicas(3),
        StatefulStack.postgresql("shop").namespace(namespace).replicas(3),
        StatefulStack.valkey("cache").namespace(namespace).replicas(3));
}
"""


@dataclass
class Usage:
    ms: float
    cpu_ms: float
    resident_mb: float


def install_kube_score(tools: Path) -> Path:
    program = tools / "bin/kube-score"
    if not program.exists():
        subprocess.run(["go", "install", KUBE_SCORE], env={**os.environ, "GOBIN": str(program.parent)}, check=True)
    return program


def install_helm(tools: Path) -> Path:
    program = tools / "helm/bin/helm"
    if not program.exists():
        subprocess.run(["micromamba", "create", "-qy", "-p", tools / "helm", "-c", "conda-forge", HELM], check=True)
    return program


def unpack(work: Path) -> Path:
    """Returns the launcher, after its first start has created the class archive."""
    archives = list(PROJECT.glob("target/statefulstack-*-bin.tar.gz"))
    if len(archives) != 1:
        sys.exit(f"expected one target/*-bin.tar.gz, but found {len(archives)}: run mvn clean package -DskipTests")
    subprocess.run(["tar", "xzf", archives[0], "-C", work], check=True)
    launcher = next(work.glob("statefulstack-*/bin/statefulstack"))
    os.environ["STATEFULSTACK_CACHE"] = str(work / "cache")
    subprocess.run([launcher, "--version"], stdout=subprocess.DEVNULL, check=True)
    deadline = time.monotonic() + 300
    while not any(work.glob("cache/classes/*/java.jsa")):
        if time.monotonic() > deadline:
            sys.exit("the launcher created no class archive")
        time.sleep(0.2)
    return launcher


def generate(launcher: Path, namespaces: int, work: Path) -> Path:
    script = work / f"fleet-{namespaces}.jsh"
    script.write_text(FLEET % namespaces)
    manifests = script.with_suffix(".yaml")
    # Not through this process: its peak memory is the floor of what its children report.
    with manifests.open("wb") as out:
        subprocess.run([launcher, "run", script], stdout=out, stderr=subprocess.DEVNULL, check=True)
    return manifests


def measure(command: list[str | Path]) -> Usage:
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        start = time.perf_counter()
        process = subprocess.Popen(command, stdout=out, stderr=err)
        _, status, usage = os.wait4(process.pid, 0)
        seconds = time.perf_counter() - start
        process.returncode = os.waitstatus_to_exitcode(status)
        # Both linters exit with code 1 if they have findings.
        if process.returncode not in (0, 1) or out.tell() == 0:
            err.seek(0)
            sys.exit(f"{command[0]} failed with exit code {process.returncode}:\n{err.read().decode()}")
    units_per_mb = 1 << 20 if sys.platform == "darwin" else 1 << 10
    return Usage(1000 * seconds, 1000 * (usage.ru_utime + usage.ru_stime), usage.ru_maxrss / units_per_mb)


def median(runs: list[Usage]) -> Usage:
    return Usage(*(round(statistics.median(column)) for column in zip(*(asdict(run).values() for run in runs))))


def compare(name: str, ours: list[str | Path], peer: list[str | Path], runs: int) -> dict[str, object]:
    _warm_up, *pairs = [(measure(ours), measure(peer)) for _ in range(runs + 1)]
    ratio = round(statistics.median(a.ms / b.ms for a, b in pairs), 2)
    medians = {"statefulstack": median([a for a, _ in pairs]), Path(peer[0]).name: median([b for _, b in pairs])}
    print(f"{name}: {ratio:.2f} times as long")
    for program, usage in medians.items():
        print(f"  {program:14}{usage.ms:6} ms{usage.cpu_ms:7} ms of CPU{usage.resident_mb:6} MB", flush=True)
    return {"runs": runs, "ratio": ratio} | {program: asdict(usage) for program, usage in medians.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=7, help="pairs of runs per comparison; default: %(default)s")
    parser.add_argument("--chart", type=Path, help="bitnami/kafka with its dependencies; without it, Helm is skipped")
    parser.add_argument("--tools", type=Path, default=PROJECT / "target/peers", help="where the peers are installed")
    options = parser.parse_args()
    tools = options.tools.resolve()
    kube_score = install_kube_score(tools)
    results = {}
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder).resolve()
        launcher = unpack(work)
        for namespaces in (150, 15):
            file = generate(launcher, namespaces, work)
            with file.open() as lines:
                name = f"lint of {sum(line.startswith('kind: ') for line in lines)} documents"
            results[name] = compare(name, [launcher, "lint", file], [kube_score, "score", file], options.runs)
        if options.chart:
            results["run"] = compare(
                "run",
                [launcher, "run", PROJECT / "examples/kafka.jsh"],
                [install_helm(tools), "template", "kafka", options.chart, "--namespace", "production"],
                options.runs,
            )
        else:
            print("run: not measured, because --chart is missing")
    report = PROJECT / "target/benchmark/peers.json"
    report.parent.mkdir(exist_ok=True)
    report.write_text(json.dumps(results, indent=2) + "\n")


if __name__ == "__main__":
    main()
