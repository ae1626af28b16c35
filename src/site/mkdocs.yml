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
      - Concepts: concepts.md
      - Install: install.md
      - Run a shop on your laptop: tutorial.md
      - Quickstart: quickstart.md
      - Why statefulstack: why.md
  - Deploy:
      - Prepare for production: production-checklist.md
      - Configure environments: environment.md
      - Placement, resources and pod rules: pods.md
      - Connect applications: applications.md
      - External applications: external-applications.md
      - Frameworks: frameworks.md
      - Secure a stack: security.md
      - Security scanners: scanners.md
      - Load balancers: load-balancers.md
      - Secure a running cluster: secure-running-cluster.md
      - Create Secrets: create-secrets.md
      - Apply changes with apply: apply.md
      - Rollouts: rollouts.md
      - Sizing: sizing.md
      - Unfinished operations: operations.md
      - Set up CI: ci.md
      - Deliver with Argo CD or Flux: gitops.md
      - Migrate: migration.md
      - Build with Gradle: gradle.md
      - Build with Kotlin: kotlin.md
  - Operate:
      - Daily operations: daily-operations.md
      - Review changes with plan: plan.md
      - Lint existing manifests: lint.md
      - Kustomize and placeholders: kustomize.md
      - Troubleshoot with doctor: doctor.md
      - Compare the servers with your declarations: drift.md
      - Monitor: monitoring.md
      - Rotate credentials: credentials.md
      - Back up and restore: backups.md
      - Rebuild a lost cluster: rebuild.md
      - Scale and recover: day-2-operations.md
      - Move data: moving-data.md
      - Checks in procedures: procedures.md
      - Upgrade a server: server-upgrades.md
      - Upgrade statefulstack: upgrade.md
      - Uninstall a stack: uninstall.md
  - Systems:
      - Kafka: kafka.md
      - Kafka Connect: connect.md
      - PostgreSQL: postgresql.md
      - "PostgreSQL: major upgrade": postgresql-upgrade.md
      - "PostgreSQL: undo a mistake": postgresql-recovery.md
      - "PostgreSQL: import a database": postgresql-import.md
      - RabbitMQ: rabbitmq.md
      - Valkey and Redis: valkey.md
      - Cassandra: cassandra.md
      - Elasticsearch: elasticsearch.md
      - ZooKeeper: zookeeper.md
      - etcd: etcd.md
      - Custom systems: custom-systems.md
      - gRPC services: grpc.md
  - Look up:
      - API, Maven goals and commands: reference.md
      - Rules: rules.md
      - Server settings: settings.md
      - Redaction: redaction.md
      - Cluster tools and platforms: surroundings.md
      - Versions and compatibility: versions.md
      - Testing: testing.md
      - Performance: performance.md
  - Contribute:
      - Contributing: contributing.md
      - Run the tests: run-tests.md
      - Add a system: add-a-system.md
