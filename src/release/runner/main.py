"""Runs the tests of the tier release that have not passed on this commit, in a copy of the build.

It records each result in the checkout. At the end, it repeats overloaded stages alone.
"""

import argparse
import re
import signal
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import cache

from build import Build
from commit import WITHOUT_RECORDS, head
from host import CACHE, Refusal, git, lock
from junit import Test, list_tests
from page import write_page
from report import print_status
from results import Results
from runs import overloaded_stages, read_results, repeat_alone, run


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests.sh", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("regex", nargs="?", default="", metavar="REGEX", help="select the tests whose Class#method contains a match")
    add("--status", action="store_true", help="only print each test's state, and the hours of both tiers")
    add("--page", action="store_true", help="only generate the manual's downtime tables")
    add("--extended", action="store_true", help="add the tests with the tag extended")
    add("--again", action="store_true", help="also run the tests that have passed")
    add("--jobs", type=int, metavar="N", help="run N tests at once; by default 2, and 1 with --extended")
    add("--compiled", action="store_true", help="copy the checkout's classes instead of compiling")
    add("--repeats", choices=("defer", "only"), help="leave overloaded stages to a later call, or run only them")
    add("--stages", metavar="REGEX", help="measure only these stages again; the test does not count as passed")
    add("-D", dest="properties", action="append", default=[], metavar="NAME=VALUE", help="set a property; records nothing")
    options = parser.parse_args()
    if options.jobs is None:
        # The extended tests under load need the whole machine.
        options.jobs = 1 if options.extended else 2
    if options.jobs < 1:
        parser.error("--jobs must be at least 1")
    if options.repeats == "only" and (options.properties or options.again or options.stages):
        parser.error("--repeats only cannot be combined with -D, --again or --stages")
    try:
        re.compile(options.regex)
    except re.error as problem:
        parser.error(f"'{options.regex}' is not a regular expression: {problem}")
    return options


def is_due(test: Test, commit: str, options: argparse.Namespace) -> bool:
    if options.again or options.properties or options.stages:
        return True
    return options.repeats != "only" and read_results().state(test.name, commit) not in ("passed", "overloaded")


def run_all(build: Build, tests: list[Test], options: argparse.Namespace) -> None:
    def run_if_due(test: Test) -> None:
        # Another runner may have passed it meanwhile.
        if is_due(test, build.commit, options):
            run(build, test, options.properties, options.stages)

    build.prepare(any(test.has_control_plane() for test in tests))
    with ThreadPoolExecutor(options.jobs) as pool:
        list(pool.map(run_if_due, tests))
    if options.repeats != "defer" and not options.properties:
        for test in tests:
            repeat_alone(build, test)


def main(options: argparse.Namespace) -> int:
    CACHE.mkdir(parents=True, exist_ok=True)
    if options.page:
        with lock("results"):
            write_page(Results().stages)
        return 0
    commit, results = head(), Results()
    if git("--no-optional-locks", "status", "--porcelain", "--", *WITHOUT_RECORDS):
        print(f"using commit {commit[:12]}, without your uncommitted changes")
    build = cache(lambda: Build(commit, options.compiled))
    tests = list_tests(commit, build)
    matching = [test for test in tests if re.search(options.regex, test.name)]
    selected = [test for test in matching if options.extended or test.tag == "release"]
    if not selected:
        fix = "add --extended" if matching else "tests.sh --status lists them"
        raise Refusal(f"no release test matches '{options.regex}'; {fix}")
    if not options.status:
        with lock("results"):
            # A later commit may have tests that this one lacks.
            if head() == commit:
                Results().retain({test.name for test in tests})
            write_page(Results().stages)
        if due := [test for test in selected if is_due(test, commit, options) or overloaded_stages(results, test, commit)]:
            run_all(build(), due, options)
        if options.properties:
            print("a run with -D is not recorded, and does not count as a pass")
            return 1
    results = Results()
    print_status(matching if options.status else selected, results, commit)
    return 0 if all(results.state(test.name, commit) == "passed" for test in selected) else 1


if __name__ == "__main__":
    # Exit at once, so that an interrupted test is not recorded as failed. Its JVM ends with this process.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    try:
        sys.exit(main(parse()))
    except Refusal as refusal:
        print(refusal, file=sys.stderr)
        sys.exit(2)
