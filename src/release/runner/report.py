"""Prints results."""

from junit import Test
from results import Result, Results, Stage

TEST_MINUTES = 45


def line(test: Test, state: str, result: Result | None) -> str:
    minutes = float(result.seconds) / 60 if result else 0
    last_run = f"{result.commit} {minutes:4.0f} min" if result else "-"
    note = f" (too long: over {TEST_MINUTES} min)" if minutes > TEST_MINUTES else ""
    if result and state == "outdated":
        note += f" (last result: {result.result})"
    return f"{state:11} {last_run:21} {test.tag:8} {test.name}{note}"


def print_run(test: Test, result: Result, stages: list[Stage]) -> None:
    problems = (f"  {each.verdict}: {each.stage}: {each.problems}" for each in stages if each.verdict != "passed")
    print("\n".join([line(test, result.result, result), *problems]))


def print_status(tests: list[Test], results: Results, commit: str) -> None:
    states = {test.name: results.state(test.name, commit) for test in tests}
    for test in tests:
        print(line(test, states[test.name], results.tests.get(test.name)))
    for tag in ("release", "extended"):
        if names := [test.name for test in tests if test.tag == tag]:
            seconds = [float(results.tests[name].seconds) for name in names if name in results.tests]
            passed = sum(states[name] == "passed" for name in names)
            print(f"{tag}: {passed} of {len(names)} have passed; {sum(seconds) / 3600:.1f} hours recorded for {len(seconds)}")
