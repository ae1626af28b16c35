# The exceptions for README's shop, which src/doc/security/scanners.md explains.
misconfigurations:
  # Delete each of these once you use its option.
  - id: KSV-0011
    statement: A CPU limit throttles a server on an idle node. .defaultCpuLimit sets one.
  - id: KSV-0014
    paths: ["**/orders.yaml", "**/mailer.yaml"]
    statement: The applications do not call .readOnlyRoot yet.
  # These remain.
  - id: KSV-0020
    statement: Servers run as their images' non-root users.
  - id: KSV-0021
    statement: Servers run with their images' non-root groups.
  - id: KSV-0048
    paths: ["**/db.yaml"]
    statement: Patroni labels its own pods with their roles.
  - id: KSV-0049
    paths: ["**/db.yaml"]
    statement: Patroni keeps its leader lock in ConfigMaps.
  - id: KSV-01010
    paths: ["**/db{,.*}.yaml", "**/kafka{,.*}.yaml"]
    statement: Programs name variables and key files, whose values are in Secrets.
  - id: KSV-0125
    statement: The images come from their upstream registries.
