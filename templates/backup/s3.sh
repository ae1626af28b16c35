# shellcheck shell=dash disable=SC2034,SC2154
# Amazon S3, and the stores that have its API. catalog.sh describes what a store defines.
no_bucket_error='bucket does not exist' denied_error='Access Denied|[Aa]ccess [Kk]ey|signature'
no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"

is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

connect_restic() {
  repositories=s3:$endpoint/$bucket/$path
  export AWS_DEFAULT_REGION="$region"
  if [ -n "$key_file" ]; then
    AWS_ACCESS_KEY_ID=$(cat "$key_file")
    AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
    export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
  else
    unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
    # Without one, the clients would take the role of the Kubernetes node.
    [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}" ] ||
      fail 'the pod has no workload identity: bind a role to the ServiceAccount of .serviceAccount(name), and restart the pod'
    # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
    ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
  fi
}

connect_pgbackrest() {
  export PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
  export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style"
  if [ -n "$key_file" ]; then
    export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
  elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
    export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
    # The option is new in 2.59.
    if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
      export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
      [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
    fi
  else
    export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
  fi
}

# restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
# signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
check_bucket() {
  local status=0 said url="$endpoint/$bucket"
  is_amazon || return 0
  [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
  said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
  case $status:$said in
    10:*) misconfigured "$no_bucket_fix" ;;
    *'HTTP response (4'*) ;;
    *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
  esac
}
