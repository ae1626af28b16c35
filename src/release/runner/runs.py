"""Runs or repeats one test, decides its result, and records it."""

import time
from contextlib import nullcontext

from build import Build
from commit import head
from host import Refusal, lock, machine
from junit import Test, launch
from page import write_page
from report import print_run
from results import VERDICTS, Result, Results, Stage


def read_results() -> Results:
    """Waits until the files are valid, so that a merge conflict in the checkout loses no result."""
    while True:
        try:
            return Results()
        except Refusal as problem:
            print(f"{problem}; waiting until you fix it")
            time.sleep(30)


def overloaded_stages(results: Results, test: Test, commit: str) -> list[str]:
    names = sorted({stage.stage for stage in results.stages_of(test.name) if stage.verdict == "overloaded"})
    return names if names and results.state(test.name, commit) in ("overloaded", "failed") else []


def run(build: Build, test: Test, properties: list[str], stages: str | None) -> None:
    with lock("control-plane") if test.has_control_plane() else nullcontext(), machine():
        done = launch(build, test, [*properties, f"nodes.stages={stages}"] if stages else properties)
    verdict = worst(done.outcome, done.stages)
    result = Result(test.name, verdict, build.commit[:12], str(done.seconds))
    if (properties or stages) and verdict in ("passed", "overloaded"):
        result = result._replace(result="partial")
    if properties:
        # Any property may select stages or lower the load.
        print_run(test, result, done.stages)
    else:
        record(test, result, done.stages, is_whole=not stages)


def repeat_alone(build: Build, test: Test) -> None:
    if not overloaded_stages(read_results(), test, build.commit):
        return
    print(f"repeating {test.name} as soon as no other test runs")
    with machine(alone=True):
        # Another runner may have repeated it meanwhile.
        results = read_results()
        names = overloaded_stages(results, test, build.commit)
        if not names:
            return
        done = launch(build, test, ["nodes.alone=true", "nodes.stages=" + "|".join(rf"\Q{name}\E" for name in names)])
        if done.outcome == "skipped":
            print(f"the repeat of {test.name} was skipped, and is still pending")
            return
        first = results.tests[test.name]
        stages = merge(results.stages_of(test.name), done.stages)
        verdict = worst("failed" if first.result == "failed" else done.outcome, stages)
        record(test, first._replace(result=verdict), stages)


def worst(outcome: str, stages: list[Stage]) -> str:
    if outcome not in VERDICTS:
        return outcome
    return max([outcome, *(stage.verdict for stage in stages)], key=VERDICTS.index)


def merge(first: list[Stage], repeated: list[Stage]) -> list[Stage]:
    """Replaces the overloaded stages, and those that passed at first but not in the repeat."""
    remaining = [stage for stage in repeated if stage.verdict != "overloaded"]
    merged = []
    for old in first:
        new = next((each for each in remaining if (each.system, each.stage) == (old.system, old.stage)), None)
        if new:
            remaining.remove(new)
        if old.verdict == "overloaded":
            merged.append(new or old._replace(verdict="failed", problems="the repeat has no result for this stage"))
        else:
            merged.append(new if new and old.verdict == "passed" and new.verdict != "passed" else old)
    return merged


def record(test: Test, result: Result, stages: list[Stage], is_whole: bool = True) -> None:
    print_run(test, result, stages)
    with lock("results"):
        results, newest_commit = read_results(), head()
        old = results.tests.get(test.name)
        if old and old.is_current(newest_commit) and not result.is_current(newest_commit):
            print(f"not recorded: {test.name} already has a result for the checkout's newer code")
            return
        if old and result.result == "skipped":
            result, stages = result._replace(seconds=old.seconds), results.stages_of(test.name)
        elif old and not is_whole:
            newest = {(stage.system, stage.stage): stage for stage in [*results.stages_of(test.name), *stages]}
            result, stages = result._replace(seconds=old.seconds), list(newest.values())
        results.put(result, stages)
        try:
            write_page(results.stages)
        except Refusal as problem:
            print(f"{problem}; then run tests.sh --page")
