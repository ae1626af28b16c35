# src/site/build.sh builds this site from src/doc. The site loads nothing from other hosts.
site_name: statefulstack
site_description: Stateful systems on Kubernetes, in typed Java
docs_dir: ../doc
site_dir: ../../target/site
use_directory_urls: false

theme:
  name: material
  font: false
  icon:
    logo: material/layers-triple
  features:
    - navigation.sections
    - navigation.top
    - navigation.footer
    - toc.follow
    - content.code.copy
    - search.suggest
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: indigo
      toggle:
        icon: material/weather-night
        name: Dark
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: indigo
      toggle:
        icon: material/weather-sunny
        name: Light

markdown_extensions:
  - tables
  - attr_list
  - toc:
      permalink: true
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

# Material loads Mermaid from the internet unless the page has already loaded it.
extra_javascript:
  - assets/mermaid.min.js
extra_css:
  - assets/site.css

plugins:
  - search

validation:
  anchors: warn

nav:
  - Overview: README.md
  - Start:
      - start/why.md
      - start/install.md
      - start/quickstart.md
      - start/tutorial.md
      - start/concepts.md
  - Repository:
      - repository/environments.md
      - repository/teams.md
      - repository/plan.md
      - repository/lint.md
      - repository/ci.md
      - repository/gitops.md
      - repository/helm.md
      - repository/gradle-and-kotlin.md
  - Applications:
      - applications/applications.md
      - applications/deployed-elsewhere.md
      - applications/test-your-service.md
      - applications/frameworks.md
  - Deploy:
      - deploy/checklist.md
      - deploy/apply.md
      - deploy/rollouts.md
      - deploy/sizing.md
      - deploy/pods.md
      - deploy/load-balancers.md
      - deploy/platforms.md
  - Security:
      - security/overview.md
      - security/secrets.md
      - security/rotation.md
      - security/secure-a-running-cluster.md
      - security/rbac.md
      - security/scanners.md
  - Day-2 operations:
      - operate/daily.md
      - operate/monitoring.md
      - operate/backups.md
      - operate/backup-stores.md
      - operate/scale.md
      - operate/move-data.md
      - operate/upgrade-servers.md
      - operate/procedures.md
      - operate/uninstall.md
  - Recover:
      - recover/troubleshooting.md
      - recover/lost-disks.md
      - recover/rebuild.md
  - Systems:
      - systems/kafka/kafka.md
      - systems/kafka/connect.md
      - systems/postgresql/postgresql.md
      - systems/postgresql/major-upgrade.md
      - systems/postgresql/import.md
      - systems/postgresql/undo-a-mistake.md
      - systems/rabbitmq.md
      - systems/valkey.md
      - systems/cassandra.md
      - systems/elasticsearch.md
      - systems/zookeeper.md
      - systems/etcd.md
      - systems/custom-systems.md
  - Migrate:
      - migrate/bitnami.md
      - migrate/other-manifests.md
  - Reference:
      - reference/api.md
      - reference/cli.md
      - reference/maven.md
      - reference/settings.md
      - reference/rules.md
      - reference/versions.md
      - reference/reliability.md
      - reference/performance.md
  - Contribute:
      - contributing/guide.md
      - contributing/architecture.md
      - contributing/test-design.md
      - contributing/run-tests.md
      - contributing/add-a-system.md
