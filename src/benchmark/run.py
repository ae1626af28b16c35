#!/usr/bin/env python3
"""Times the commands on companies' repositories, and prints the table of src/doc/reference/performance.md.

groups:
  peers      generate, plan and lint of the reference company, and run of one Kafka, against Helm and kube-score
  reference  the --commands on the reference company, through the --routes
  sizes      the --commands on seeded companies of the --sizes, through the --routes

Each round runs every case once, as a whole process. After an interruption or a failure, it prints what it has measured.
"""

import argparse
import signal
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from cases import COMMANDS, Company, Repository, Size, applies
from peers import Peers
from processes import Usage
from results import HELM, HELM_KAFKA, KUBE_SCORE, PEERS, RUN, Case, Results
from routes import PROJECT, ROUTES, Build, unpack

GROUPS = ("peers", "reference", "sizes")
SIZES = ("1x30", "10x30", "100x30", "1x300", "1x3-30", "1x30-300")
# The seed of the first round. Optimize only with the tuning seeds, so that the reported companies stay unseen.
SEEDS = {"tuning": 1, "reporting": 1001}


def absolute(text: str) -> Path:
    return Path(text).resolve()


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("--groups", nargs="+", choices=GROUPS, default=GROUPS, help="default: all")
    add("--commands", nargs="+", choices=COMMANDS, default=list(COMMANDS), help="default: all")
    add("--routes", nargs="+", choices=ROUTES, default=ROUTES, help="default: all")
    add(
        "--sizes",
        nargs="+",
        type=Size.parse,
        default=[Size.parse(size) for size in SIZES],
        help=f"environments x applications; 30-300 grows from 30 to 300; default: {' '.join(SIZES)}",
    )
    add("--rounds", type=int, default=3, help="0 only installs, compiles and fills the caches; default: %(default)s")
    add("--seeds", choices=SEEDS, default="tuning", help="each round takes the next seed; default: %(default)s")
    add("--timeout", type=float, default=300, help="the seconds after which a command is stopped; default: %(default)s")
    add("--home", nargs="+", type=absolute, help="unpacked commands, each of which gets a table; default: target/*-bin.tar.gz")
    add("--charts", type=absolute, help="a directory with Bitnami's kafka, postgresql, valkey and nats, for the group peers")
    add("--helm", type=absolute, help="another Helm than the one from conda-forge")
    add("--work", type=absolute, default=PROJECT / "target/benchmark", help="keeps the peers, classes and caches; default: target/benchmark")
    options = parser.parse_args()
    if "peers" in options.groups and not options.charts:
        parser.error("the group peers needs --charts; or select others with --groups")
    return options


def select_cases(options: argparse.Namespace) -> list[Case]:
    companies: list[Company] = [None] * ("reference" in options.groups) + options.sizes * ("sizes" in options.groups)
    cases = [
        Case(company, command, route)
        for company in companies
        for command in options.commands
        for route in options.routes
        if applies(command, company, route)
    ]
    if "peers" in options.groups:
        cases = [each for case, (peer, _) in PEERS.items() for each in (case, peer)] + cases
    return list(dict.fromkeys(cases))


def run_round(
    cases: list[Case], builds: list[Build], peers: Peers | None, seed: int, options: argparse.Namespace
) -> Iterator[tuple[Case, list[Build], Usage | None]]:
    """Yields each measurement with the builds whose tables show it."""
    with tempfile.TemporaryDirectory(dir=options.work) as folder:
        repositories = {
            (build, route): Repository(build, route, seed, Path(folder, f"{number}-{route}"), options.timeout)
            for number, build in enumerate(builds)
            for route in ROUTES
        }
        for case in cases:
            if peers and case == HELM:
                yield case, builds, peers.render_company()
            elif peers and case == HELM_KAFKA:
                yield case, builds, peers.render_kafka()
            elif peers and case == KUBE_SCORE:
                manifests = repositories[builds[0], "CLI"].manifests(None)
                yield case, builds, peers.score(manifests) if manifests else None
            else:
                for build in builds:
                    repository = repositories[build, case.route]
                    yield case, [build], build.run_kafka() if case == RUN else repository.measure(case.command, case.company)


def main() -> None:
    options = parse_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    cases = select_cases(options)
    with_maven = any(case.route == "Maven" for case in cases)
    builds = [Build(home, options.work, with_maven) for home in options.home or [unpack(options.work)]]
    peers = Peers(options.work / "tools", options.charts, options.helm) if "peers" in options.groups else None
    results = {build: Results(options.timeout) for build in builds}
    try:
        for number in range(options.rounds):
            for case, measured, usage in run_round(cases, builds, peers, SEEDS[options.seeds] + number, options):
                figures = f"{usage.seconds:.2f} s, {usage.megabytes:.0f} MB" if usage else "skipped, because generate timed out"
                print(f"round {number + 1}, {case.company or 'reference'}, {case.command}, {case.route}: {figures}", file=sys.stderr)
                for build in measured:
                    if usage:
                        results[build].rounds[case][number] = usage
    except KeyboardInterrupt:
        sys.exit("interrupted")
    finally:
        for build, result in results.items():
            if result.rounds:
                print(f"\n{build.home}, {options.seeds} seeds", result.figures(), result.goals(), sep="\n\n")


if __name__ == "__main__":
    main()
