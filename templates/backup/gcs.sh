# shellcheck shell=dash disable=SC2034,SC2154
# Google Cloud Storage. catalog.sh describes what a store defines.
# Sources: restic/restic internal/backend/gs/gs.go, pgbackrest/pgbackrest src/storage/gcs/storage.c.
no_bucket_error="bucket does(n't| not) exist"
# Google answers 412 to a principal:// member if the bucket lacks uniform bucket-level access.
denied_error='Error 4(01|03|12)|oauth2: cannot fetch token|invalid_grant|error getting credentials|private key should be'
identity_hint=', and that the bucket has uniform bucket-level access'
no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toGcs"

connect_restic() {
  repositories=gs:$bucket:/$path
  # "init" needs a project to create a missing bucket.
  unset GOOGLE_PROJECT_ID GOOGLE_ACCESS_TOKEN GOOGLE_APPLICATION_CREDENTIALS STORAGE_EMULATOR_HOST
  # Google's client has no other setting for an endpoint. restic still authenticates there.
  [ "$endpoint" = https://storage.googleapis.com ] || export STORAGE_EMULATOR_HOST="$endpoint"
  # Without a key, both clients ask the metadata server, which GKE runs for the pod's ServiceAccount.
  [ -z "$key_file" ] || export GOOGLE_APPLICATION_CREDENTIALS="$key_file"
}

connect_pgbackrest() {
  export PGBACKREST_REPO1_GCS_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_GCS_BUCKET="$bucket" PGBACKREST_REPO1_GCS_KEY_TYPE=auto
  [ -z "$key_file" ] || export PGBACKREST_REPO1_GCS_KEY_TYPE=service PGBACKREST_REPO1_GCS_KEY="$key_file"
}

# "init" fails without a bucket.
check_bucket() { :; }
