#!/usr/bin/env python3
"""Times the commands on companies' repositories, and prints the table of src/doc/reference/performance.md.

groups:
  peers      generate, plan and lint of the reference company, and run of one Kafka, against Helm and kube-score
  reference  the --commands on the reference company, through the --routes
  sizes      the --commands on seeded companies of the --sizes, through the --routes

Each round runs every case once, as a whole process. After an interruption, it prints what it has measured.
"""

import argparse
import signal
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from cases import COMMANDS, Company, Repository, Size, applies
from peers import Peers
from processes import CommandError, Usage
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


def median_of_several(short_run: Callable[[], Usage]) -> Usage:
    return sorted((short_run() for _ in range(5)), key=lambda usage: usage.seconds)[2]


def measure_case(case: Case, repository: Repository, peers: Peers | None) -> Usage | None:
    if peers and case == HELM:
        return peers.render_company()
    if peers and case == HELM_KAFKA:
        return median_of_several(peers.render_kafka)
    if peers and case == KUBE_SCORE:
        manifests = repository.manifests(None)
        return peers.score(manifests) if manifests else None
    return median_of_several(repository.build.run_kafka) if case == RUN else repository.measure(case.command, case.company)


def run_round(number: int, results: dict[Build, Results], peers: Peers | None, options: argparse.Namespace) -> bool:
    """Returns whether every case succeeded. A failed one does not end the round."""
    succeeded = True
    with tempfile.TemporaryDirectory(dir=options.work) as folder:
        repositories = {
            (build, route): Repository(build, route, SEEDS[options.seeds] + number, Path(folder, f"{index}-{route}"), options.timeout)
            for index, build in enumerate(results)
            for route in ROUTES
        }
        for case in select_cases(options):
            is_peer = case.route not in ROUTES
            # A peer runs once for all builds.
            for builds in [list(results)] if is_peer else [[build] for build in results]:
                try:
                    usage = measure_case(case, repositories[builds[0], "CLI" if is_peer else case.route], peers)
                except CommandError as error:
                    print(error, file=sys.stderr)
                    usage, succeeded = None, False
                figures = f"{usage.seconds:.2f} s, {usage.megabytes:.0f} MB" if usage else "not measured"
                print(f"round {number + 1}, {case.company or 'reference'}, {case.command}, {case.route}: {figures}", file=sys.stderr)
                if usage:
                    for build in builds:
                        results[build].rounds[case][number] = usage
    return succeeded


def main() -> None:
    options = parse_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with_maven = any(case.route == "Maven" for case in select_cases(options))
    results: dict[Build, Results] = {}
    try:
        for home in options.home or [unpack(options.work)]:
            results[Build(home, options.work, with_maven)] = Results(options.timeout)
        peers = Peers(options.work / "tools", options.charts, options.helm) if "peers" in options.groups else None
        successes = [run_round(number, results, peers, options) for number in range(options.rounds)]
        if not all(successes):
            sys.exit("a case failed; its output is above")
    except CommandError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        sys.exit("interrupted")
    finally:
        for build, result in results.items():
            if result.rounds:
                print(f"\n{build.home}, {options.seeds} seeds", result.figures(), result.goals(), sep="\n\n")


if __name__ == "__main__":
    main()
