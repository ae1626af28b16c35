# .gitlab-ci.yml
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

default:
  image: maven:3.10-eclipse-temurin-25
  cache:
    key:
      files: [pom.xml]
    paths: [.m2/repository]

variables:
  MAVEN_ARGS: --batch-mode --no-transfer-progress
  MAVEN_OPTS: -Dmaven.repo.local=$CI_PROJECT_DIR/.m2/repository

check:
  script:
    - mvn verify

lint:
  script:
    - >-
      mvn statefulstack:lint -Dstatefulstack.files=manifests
      -Dstatefulstack.lint.format=gitlab -Dstatefulstack.output=target/lint.json
  artifacts:
    reports:
      codequality: target/lint.json

plan:
  rules:
    - if: $CI_MERGE_REQUEST_LABELS =~ /plan-accepted/
      variables:
        FAIL_ON: none
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    FAIL_ON: rejected,at-risk,ignored
    GIT_DEPTH: "0" # includes the merge base
  script:
    - >-
      mvn compile statefulstack:plan@manifests -Dstatefulstack.from="$CI_MERGE_REQUEST_DIFF_BASE_SHA:manifests"
      -Dstatefulstack.failOn="$FAIL_ON" -Dstatefulstack.plan.format=markdown -Dstatefulstack.output=target/plan.md
  artifacts:
    when: always
    expose_as: plan
    paths: [target/plan.md]

# PLAN_TOKEN is a masked variable with a project access token: role Reporter, scope api.
comment:
  image: alpine:3.22
  cache: []
  needs: [plan]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $PLAN_TOKEN
      when: always
  script:
    - apk add --quiet curl jq
    - mkdir -p target
    - >-
      [ -s target/plan.md ] ||
      printf '%s\n' '<!-- statefulstack plan -->' '**There is no plan, because the job failed.** See its log.' > target/plan.md
    - printf '\nFor commit %s.\n' "${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}" >> target/plan.md
    - notes="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
    - >-
      curl --fail --silent --show-error --header "PRIVATE-TOKEN: $PLAN_TOKEN" "$notes?per_page=100&sort=asc"
      > target/notes.json
    - old=$(jq 'map(select(.body | startswith("<!-- statefulstack plan -->")))[0].id // empty' target/notes.json)
    - >-
      curl --fail --silent --show-error --output /dev/null --header "PRIVATE-TOKEN: $PLAN_TOKEN"
      --request "$([ -n "$old" ] && echo PUT || echo POST)" --data-urlencode body@target/plan.md "$notes${old:+/$old}"
