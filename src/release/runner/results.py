"""The recorded results. They are in git, so that another checkout can continue a run."""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from commit import is_same
from host import Refusal, read, replace

RESULTS = Path("src/release/results.tsv")
STAGES = Path("src/release/stages.tsv")
# From best to worst. "overloaded" is behind "known-fault", because its repeat may still fail.
VERDICTS = ("passed", "known-fault", "overloaded", "failed")
NUMBER = r"\d+(\.\d+)?"
FORMATS = {
    "commit": "[0-9a-f]+",
    "seconds": NUMBER,
    "downtime": f"-|{NUMBER}",
    "lost": r"-|\d+",
    "load": NUMBER,
    "verdict": "|".join(VERDICTS),
}


class Result(NamedTuple):
    test: str
    result: str
    commit: str
    seconds: str

    def is_current(self, commit: str) -> bool:
        return is_same(self.commit, commit)


class Stage(NamedTuple):
    test: str
    system: str
    stage: str
    verdict: str
    seconds: str
    downtime: str
    budget: str
    lost: str
    acknowledged: str
    restarts: str
    oom_kills: str
    peak_memory: str
    load: str
    workload: str
    problems: str


def read_rows(file: Path, columns: Sequence[str]) -> list[list[str]]:
    """Reads tab-separated values, with or without their header."""
    rows = []
    for number, line in enumerate(read(file).split("\n"), 1):
        row = line.split("\t")
        if not line.strip() or row == list(columns):
            continue
        if len(row) != len(columns):
            raise Refusal(f"{file}:{number}: expected {len(columns)} tab-separated values, but found {len(row)}")
        for column, value in zip(columns, row, strict=True):
            if not re.fullmatch(FORMATS.get(column, ".*"), value):
                raise Refusal(f"{file}:{number}: '{value}' is not valid in the column {column}")
        rows.append(row)
    return rows


def read_stages(file: Path) -> list[Stage]:
    return [Stage(*row) for row in read_rows(file, Stage._fields)]


def write_rows(file: Path, columns: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    replace(file, "".join("\t".join(row) + "\n" for row in [columns, *sorted(rows, key=lambda row: row[0])]))


class Results:
    """Both files. To change them, hold the lock "results" from before they are read."""

    def __init__(self) -> None:
        self.tests = {row[0]: Result(*row) for row in read_rows(RESULTS, Result._fields)}
        self.stages = read_stages(STAGES)

    def state(self, test: str, commit: str) -> str:
        if test not in self.tests:
            return "not-run"
        return self.tests[test].result if self.tests[test].is_current(commit) else "outdated"

    def stages_of(self, test: str) -> list[Stage]:
        return [stage for stage in self.stages if stage.test == test]

    def put(self, result: Result, stages: list[Stage]) -> None:
        self.stages = [stage for stage in self.stages if stage.test != result.test] + stages
        # A kill between the two files must not leave a result with the stages of another run.
        for row in (result._replace(result="interrupted"), result):
            self.tests[result.test] = row
            self._save()

    def retain(self, tests: set[str]) -> None:
        self.tests = {test: result for test, result in self.tests.items() if test in tests}
        self.stages = [stage for stage in self.stages if stage.test in tests]
        self._save()

    def _save(self) -> None:
        write_rows(RESULTS, Result._fields, self.tests.values())
        write_rows(STAGES, Stage._fields, self.stages)
