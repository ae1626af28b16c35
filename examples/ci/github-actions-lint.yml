# .github/workflows/lint.yml
name: lint

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read
  security-events: write # for the upload; private repositories also need the next permission
  actions: read

jobs:
  lint:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: >-
          mvn --batch-mode --no-transfer-progress dev.statefulstack:statefulstack:0.4.0:lint
          -Dstatefulstack.files=k8s -Dstatefulstack.lint.format=sarif -Dstatefulstack.output=lint.sarif
      - uses: github/codeql-action/upload-sarif@1fc58d04a4d4374f921bdac573c3811c240f9c26 # v4.39.2
        if: ${{ !cancelled() }}
        with:
          sarif_file: lint.sarif
