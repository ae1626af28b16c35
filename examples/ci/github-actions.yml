# .github/workflows/manifests.yml
name: manifests

on:
  push:
    branches: [main]
  pull_request:
    types: [opened, synchronize, reopened, labeled, unlabeled]

permissions:
  contents: read

env:
  MAVEN_ARGS: --batch-mode --no-transfer-progress

jobs:
  check:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      security-events: write # for the upload; private repositories also need the next permission
      actions: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: check
        run: mvn verify
      - name: lint
        if: ${{ !cancelled() }}
        run: >-
          mvn statefulstack:lint -Dstatefulstack.files=manifests
          -Dstatefulstack.lint.format=sarif -Dstatefulstack.output=target/lint.sarif
      - uses: github/codeql-action/upload-sarif@1fc58d04a4d4374f921bdac573c3811c240f9c26 # v4.39.2
        if: ${{ !cancelled() }}
        with:
          sarif_file: target/lint.sarif

  plan:
    if: github.event_name == 'pull_request'
    concurrency: # so that an earlier push cannot comment last
      group: plan-${{ github.event.number }}
      cancel-in-progress: true
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pull-requests: write # for the comment
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 2 # HEAD is the merge commit, HEAD^ the target branch
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: plan
        env:
          FAIL_ON: ${{ contains(github.event.pull_request.labels.*.name, 'plan-accepted') && 'none' || 'rejected,at-risk,ignored' }}
        run: >-
          mvn compile statefulstack:plan@manifests -Dstatefulstack.from=HEAD^:manifests
          -Dstatefulstack.failOn="$FAIL_ON" -Dstatefulstack.plan.format=markdown -Dstatefulstack.output=target/plan.md
      - name: Show the plan as a comment and in the summary of the run
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.number }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          IS_FORK: ${{ github.event.pull_request.head.repo.full_name != github.repository }}
        run: |
          mkdir -p target
          if [ ! -s target/plan.md ]; then
            printf '%s\n' '<!-- statefulstack plan -->' '**There is no plan, because the job failed.** See its log.' > target/plan.md
          fi
          printf '\nFor commit %s.\n' "$COMMIT" >> target/plan.md
          cat target/plan.md >> "$GITHUB_STEP_SUMMARY"
          if [ "$IS_FORK" = true ]; then
            echo "::notice::The token of a fork cannot write comments. The plan is in the summary of this run."
            exit 0
          fi
          issues="repos/$GITHUB_REPOSITORY/issues"
          ids=$(gh api --paginate "$issues/$NUMBER/comments" \
            --jq '.[] | select(.user.type == "Bot" and (.body | startswith("<!-- statefulstack plan -->"))) | .id')
          old=$(head -n 1 <<< "$ids")
          if [ -n "$old" ]; then
            gh api --silent --method PATCH "$issues/comments/$old" --field body=@target/plan.md
          else
            gh api --silent "$issues/$NUMBER/comments" --field body=@target/plan.md
          fi
