# .pre-commit-config.yaml
repos:
  - repo: local
    hooks:
      - id: manifests
        name: manifests are up to date, and lint passes
        language: system
        entry: mvn --quiet compile statefulstack:check@manifests statefulstack:lint@manifests
        pass_filenames: false
        files: ^(pom\.xml|src/main/|manifests/)
