"""Installs and measures Helm and kube-score."""

import os
import subprocess
import sys
from pathlib import Path

from processes import Usage, measure

KUBE_SCORE = "github.com/zegl/kube-score/cmd/kube-score@v1.20.0"
# conda-forge has no newer build. The Helm of src/kube/programs.sh is compiled without inlining, which would flatter us.
HELM = "kubernetes-helm=4.2.0"

# The stacks of ReferenceCompany.java.
ENVIRONMENTS = 6
SERVERS = ("kafka", "postgresql", "postgresql", "valkey", "nats")
APPLICATIONS = 13


class Peers:
    def __init__(self, tools: Path, charts: Path, helm: Path | None) -> None:
        for server in SERVERS:
            if not any((charts / server).glob("charts/common*")):
                sys.exit(f"{charts / server} must be Bitnami's chart, with the chart common in its directory charts")
        self.charts = charts
        self.kube_score = tools / "bin/kube-score"
        self.helm = helm or tools / "helm/bin/helm"
        self.application = tools / "application"
        if not self.kube_score.exists():
            subprocess.run(["go", "install", KUBE_SCORE], env={**os.environ, "GOBIN": str(self.kube_score.parent)}, check=True)
        if not helm and not self.helm.exists():
            subprocess.run(["micromamba", "create", "-qy", "-p", tools / "helm", "-c", "conda-forge", HELM], check=True)
        if not self.application.exists():
            measure([self.helm, "create", self.application])
        # Loads both programs into the page cache.
        self.render_kafka()
        measure([self.kube_score, "version"])

    def render_kafka(self) -> Usage:
        return self._render(self.charts / "kafka")

    def render_company(self) -> Usage:
        charts = [self.charts / server for server in SERVERS] + [self.application] * APPLICATIONS
        usages = [self._render(chart) for chart in charts * ENVIRONMENTS]
        return Usage(sum(usage.seconds for usage in usages), max(usage.megabytes for usage in usages))

    def score(self, folder: Path) -> Usage:
        # It exits with code 1 for findings, but also for input that it cannot read.
        return measure([self.kube_score, "score", *sorted(folder.rglob("*.yaml"))], exit_codes=(0, 1), expected="apps/v1/StatefulSet")

    def _render(self, chart: Path) -> Usage:
        return measure([self.helm, "template", chart.name, chart, "--namespace", "production"], expected="kind: Service")
