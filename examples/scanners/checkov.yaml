# The exceptions for README's shop, which src/doc/security/scanners.md explains. Each holds for every scanned file.
skip-check:
  # Delete each of these once you use its option.
  - CKV_K8S_11 # .defaultCpuLimit
  - CKV_K8S_15 # .images, with digests
  - CKV_K8S_22 # .readOnlyRoot on applications
  - CKV_K8S_43 # .images, with digests
  # These remain.
  - CKV_K8S_8 # the backup sidecar has no probe, so that it cannot make the database unready
  - CKV_K8S_9 # the same
  - CKV_K8S_35 # frameworks read their passwords from variables
  - CKV_K8S_38 # Patroni keeps its leader lock in the API server
  - CKV_K8S_40 # servers run as their images' non-root users
  # Only in PostgreSQL's files, whose programs name variables such as PGPASSWORD.
  - CKV_SECRET_6:(.*/)?db(\.programs)?\.yaml$
