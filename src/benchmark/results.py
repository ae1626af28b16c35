"""Collects the measurements of one build, and prints them as Markdown."""

import math
import statistics
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from cases import COMMANDS, Company
from processes import Usage
from routes import ROUTES


class Case(NamedTuple):
    company: Company
    command: str
    route: str = "CLI"


RUN = Case(None, "run")
HELM_KAFKA = Case(None, "run", "Helm")
HELM = Case(None, "generate", "Helm")
KUBE_SCORE = Case(None, "lint", "kube-score")

# The peer of a case, and the goal for their ratio.
PEERS = {
    Case(None, "generate"): (HELM, 0.25),
    Case(None, "plan"): (HELM, 0.20),
    Case(None, "lint"): (KUBE_SCORE, 1.0),
    RUN: (HELM_KAFKA, 1.5),
}
MEMORY_GOAL = 250
GROWTH_GOAL = 10


class Results:
    def __init__(self, timeout: float) -> None:
        self.timeout = timeout
        self.rounds: dict[Case, dict[int, Usage]] = defaultdict(dict)

    def figures(self) -> str:
        rows = [
            [
                str(company or ("one Kafka" if command == "run" else "reference")),
                COMMANDS[command].title if command in COMMANDS else f"`{command}`",
                *(self._cell(Case(company, command, route)) for route in ROUTES),
                "; ".join(self._comparisons(Case(company, command))),
            ]
            for company, command in dict.fromkeys((case.company, case.command) for case in self.rounds if case.route in ROUTES)
        ]
        return table(["company", "command", *ROUTES, "the CLI's time, relative to"], rows)

    def goals(self) -> str:
        rows = [
            [f"`{case.command}`, against {peer.route}", f"{ratio:.2f}", f"{goal:.2f}"]
            for case, (peer, goal) in PEERS.items()
            if (ratio := self._ratio(case, peer))
        ]
        for command in ("generate", "plan"):
            if (case := Case(None, command)) in self.rounds:
                rows.append([f"peak memory of `{command}`", f"{self._median(case).megabytes:.0f} MB", f"{MEMORY_GOAL} MB"])
        growths = [(ratio, case, tenth) for case in self.rounds for tenth in self._tenths(case) if (ratio := self._ratio(case, tenth))]
        if growths:
            ratio, case, tenth = max(growths, key=lambda growth: growth[0])
            worst = f"{COMMANDS[case.command].title} ({case.route}), {case.company} against {tenth.company}"
            rows.append([f"ten times the size, at worst: {worst}", f"{ratio:.1f}", str(GROWTH_GOAL)])
        return table(["goal", "measured", "at most"], rows) if rows else ""

    def _median(self, case: Case) -> Usage:
        usages = self.rounds[case].values()
        return Usage(statistics.median(each.seconds for each in usages), statistics.median(each.megabytes for each in usages))

    def _cell(self, case: Case) -> str:
        if case not in self.rounds:
            return ""
        usage = self._median(case)
        if math.isinf(usage.seconds):
            return f"over {self.timeout:g} s"
        return f"{usage.seconds:.{2 if usage.seconds < 1 else 1}f} s, {usage.megabytes:.0f} MB"

    def _ratio(self, case: Case, other: Case) -> float | None:
        """Returns the median of the ratios within a round, so that a change in the machine's speed cancels out."""
        ours, theirs = self.rounds.get(case, {}), self.rounds.get(other, {})
        ratios = [ours[each].seconds / theirs[each].seconds for each in ours.keys() & theirs.keys() if math.isfinite(theirs[each].seconds)]
        return statistics.median(ratios) if ratios else None

    def _tenths(self, case: Case) -> list[Case]:
        return [
            other
            for other in self.rounds
            if case.company and other.company and case.company.is_ten_times(other.company) and case[1:] == other[1:]
        ]

    def _comparisons(self, case: Case) -> Iterator[str]:
        if case in PEERS and (ratio := self._ratio(case, peer := PEERS[case][0])):
            yield f"{peer.route} ({self._cell(peer)}): {ratio:.2f}"
        for tenth in self._tenths(case):
            if ratio := self._ratio(case, tenth):
                yield f"{tenth.company}: {ratio:.1f}"


def table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    head, *body = [f"| {' | '.join(row)} |" for row in [header, *rows]]
    return "\n".join([head, "|---" * len(header) + "|", *body])
