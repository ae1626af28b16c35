# shellcheck shell=dash disable=SC2034,SC2154
# Azure Blob Storage, at https://ACCOUNT.blob.SUFFIX. catalog.sh describes what a store defines.
# Sources: restic/restic internal/backend/azure/azure.go, pgbackrest/pgbackrest src/storage/azure/helper.c.
no_bucket_error=ContainerNotFound
denied_error='RESPONSE 40[13]|NewSharedKeyCredential|authentication failed'
no_bucket_fix="there is no container $bucket at $endpoint: create it, or correct the URL of Backup.toAzure"

connect_restic() {
  local host="${endpoint#https://}"
  repositories=azure:$bucket:/$path
  # For Azure, restic holds each of its five uploads in memory.
  export RESTIC_PACK_SIZE=8
  export AZURE_ACCOUNT_NAME="${host%%.*}" AZURE_ENDPOINT_SUFFIX="${host#*.blob.}" AZURE_ACCOUNT_KEY='' AZURE_ACCOUNT_SAS=''
  if [ -z "$key_file" ]; then
    # Without one, restic would take the identity of the Kubernetes node.
    [ -n "${AZURE_FEDERATED_TOKEN_FILE:+${AZURE_CLIENT_ID-}}" ] ||
      fail 'the pod has no workload identity: annotate the ServiceAccount of .serviceAccount(name) with azure.workload.identity/client-id, and restart the pod'
    # restic's request for the token ignores RESTIC_CACERT, and the server's image may have no CAs.
    export SSL_CERT_FILE="$public_cas" SSL_CERT_DIR="${ca_file%/*}"
  elif ! grep -q '[A-Za-z0-9]' "$key_file"; then
    misconfigured "the key ${key_file##*/} of the Secret $secret is empty"
  elif [ "$key_type" = sas ]; then
    # Azure's tools print a token with a question mark, in quotes, or with a Windows line end.
    AZURE_ACCOUNT_SAS=$(tr -d '?"\r\n ' <"$key_file")
  else
    AZURE_ACCOUNT_KEY=$(tr -d '"\r\n ' <"$key_file")
  fi
}

connect_pgbackrest() {
  export PGBACKREST_REPO1_AZURE_ACCOUNT="$AZURE_ACCOUNT_NAME" PGBACKREST_REPO1_AZURE_ENDPOINT="blob.$AZURE_ENDPOINT_SUFFIX"
  export PGBACKREST_REPO1_AZURE_CONTAINER="$bucket" PGBACKREST_REPO1_AZURE_KEY_TYPE="$key_type"
  export PGBACKREST_REPO1_AZURE_KEY="$AZURE_ACCOUNT_KEY$AZURE_ACCOUNT_SAS"
}

# A missing container has an error of its own.
check_bucket() { :; }
