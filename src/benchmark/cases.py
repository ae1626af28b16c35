"""The companies, the commands, and how one command is measured on one company."""

import math
import re
import shutil
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

from processes import Usage, measure
from routes import Build

NEW_TOPIC = "refunds"


@dataclass(frozen=True)
class Size:
    """The size of a seeded company. A growing one has a number of former applications."""

    environments: int
    applications: int
    former: int = 0

    @classmethod
    def parse(cls, text: str) -> Self:
        match = re.fullmatch(r"([1-9]\d*)x(?:([1-9]\d*)-)?([1-9]\d*)", text)
        if not match:
            raise ValueError(text)
        return cls(int(match[1]), int(match[3]), int(match[2] or 0))

    def is_ten_times(self, other: Size) -> bool:
        return self in (
            replace(other, environments=10 * other.environments),
            replace(other, applications=10 * other.applications, former=10 * other.former),
        )

    def __str__(self) -> str:
        return f"{self.environments} × {f'{self.former} to ' if self.former else ''}{self.applications}"


# None is the reference company.
type Company = Size | None


@dataclass(frozen=True)
class Command:
    title: str
    goal: str
    plan_format: str = "text"
    expected: str = ""


COMMANDS = {
    "generate": Command("`generate`", "generate"),
    "unchanged": Command("`generate`, unchanged", "generate"),
    "check": Command("`check`", "check"),
    "plan": Command("`plan`", "plan", "text", NEW_TOPIC),
    "plan-json": Command("`plan`, JSON", "plan", "json", NEW_TOPIC),
    "plan-markdown": Command("`plan`, Markdown", "plan", "markdown", NEW_TOPIC),
    "lint": Command("`lint`", "lint"),
    "secrets": Command("`secrets --print`", "secrets", expected="kind: Secret"),
    "requirements": Command("`requirements`", "requirements", expected="s3-keys"),
}


def applies(name: str, company: Company, route: str) -> bool:
    if company and company.former:
        return name == "generate" or COMMANDS[name].goal == "plan"
    # The library has no API that creates Secrets.
    return (name, route) != ("secrets", "library")


@dataclass
class Repository:
    """The generated manifests of one seed, as one route of one build writes them."""

    build: Build
    route: str
    seed: int
    root: Path
    timeout: float
    is_generated: dict[Company, bool] = field(default_factory=dict)

    def measure(self, name: str, company: Company) -> Usage | None:
        """Returns None if generating the command's input failed or timed out."""
        command = COMMANDS[name]
        if company and company.former:
            former = self.manifests(Size(company.environments, company.former))
            if not former:
                return None
            grown = self.root / "grown"
            shutil.rmtree(grown, ignore_errors=True)
            # A plan of this size may only count the new topics.
            return self._run(replace(command, expected=""), company, former.copy(grown))
        folder = self._folder(company)
        if name == "generate":
            shutil.rmtree(folder, ignore_errors=True)
            self.is_generated[company] = False
            usage = self._run(command, company, folder)
            self.is_generated[company] = math.isfinite(usage.seconds)
            return usage
        if command.goal not in ("secrets", "requirements") and not self.manifests(company):
            return None
        return self._run(command, company, folder)

    def manifests(self, company: Company) -> Path | None:
        if company not in self.is_generated:
            self.measure("generate", company)
        return self._folder(company) if self.is_generated[company] else None

    def _folder(self, company: Company) -> Path:
        return self.root / (f"{company.environments}x{company.applications}" if company else "reference")

    def _run(self, command: Command, company: Company, folder: Path) -> Usage:
        variables = dict(self.build.variables)
        if company:
            variables["COMPANY_SEED"] = str(self.seed)
            variables["COMPANY_ENVIRONMENTS"] = str(company.environments)
            variables["COMPANY_APPLICATIONS"] = str(company.applications)
        if command.goal == "plan":
            variables["NEW_TOPIC"] = NEW_TOPIC
        environment = "production-0" if company else "production-eu"
        line = self.build.command_line(self.route, command.goal, folder, command.plan_format, environment)
        return measure(line, self.timeout, variables, self.build.project, expected=command.expected)
