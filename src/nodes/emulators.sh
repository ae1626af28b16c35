#!/usr/bin/env bash
# Emulators of Google Cloud Storage and Azure Blob Storage, for the tests of backups. All commands but the first run inside the cluster.
#
#   emulators.sh install gcs|azure   builds fake-gcs-server with Go, or downloads Azurite with npm
#   emulators.sh gcs FOLDER          serves the bucket "backups" at https://gcs.storage.svc.cluster.local:4443
#   emulators.sh azure FOLDER        serves https://shop.blob.svc.cluster.local:10000/backups
#
# FOLDER gets ca.crt, a file for each key of the store's Secret, the same with the prefix "wrong-", and at last the file "ready".
set -euo pipefail
here=$(dirname "$(realpath "$0")")
cache=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack
gcs_version=1.56.1 azurite_version=3.38.0
gcs=$cache/fake-gcs-server-$gcs_version azurite=$cache/azurite-$azurite_version

install() {
  mkdir -p "$cache"
  exec 9>"$cache/emulators.lock"
  flock 9
  if [ "$1" = gcs ]; then
    [ -x "$gcs/fake-gcs-server" ] || GOBIN=$gcs bash "$here/../kube/programs.sh" go install "github.com/fsouza/fake-gcs-server@v$gcs_version"
  elif [ ! -d "$azurite" ]; then
    npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$azurite.new" "azurite@$azurite_version"
    # restic sends an empty x-ms-access-tier for the account's default, which Azurite rejects.
    sed -i 's/options\.tier !== undefined/options.tier/' "$azurite.new/node_modules/azurite/dist/src/blob/handlers/BlockBlobHandler.js"
    mv "$azurite.new" "$azurite"
  fi
}

# enter FOLDER HOST
enter() {
  mkdir -p "$1/data"
  cd "$1"
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=emulator -addext "subjectAltName=DNS:$2" -keyout tls.key -out ca.crt
}

# request HOST PORT PATH OPTION...: repeats it until the server has started.
request() {
  curl -fsS --noproxy '*' --retry 100 --retry-delay 1 --retry-connrefused --cacert ca.crt --resolve "$1:$2:127.0.0.1" "https://$1:$2/$3" "${@:4}"
}

# The emulator accepts any token. The key files name token_server.py, which checks their signature.
gcs() {
  local host=gcs.storage.svc.cluster.local name
  enter "$1" $host
  for name in service-account-key wrong-service-account-key; do
    openssl genrsa -out $name.pem 2048
    printf '{"type": "service_account", "client_email": "backups@test.invalid", "token_uri": "https://%s:4444/token", "private_key": "%s"}\n' \
      $host "$(awk '{ printf "%s\\n", $0 }' $name.pem)" >$name
  done
  bash "$here/publish.sh" storage gcs 4443 4444
  python3 "$here/token_server.py" 4444 ca.crt tls.key service-account-key.pem &
  { request $host 4443 'storage/v1/b?project=test' --json '{"name": "backups"}' && touch ready; } &
  "$gcs/fake-gcs-server" -backend memory -port 4443 -public-host $host:4443 -external-url https://$host:4443 \
    -cert-location ca.crt -private-key-location tls.key -log-level warn &
  wait
}

# signature LINE...: of a SAS token. Source: Azure/Azurite src/blob/authentication.
signature() {
  local IFS=$'\n'
  printf %s "$*" | openssl dgst -sha256 -mac HMAC -macopt "hexkey:$(base64 -d account-key | od -An -vtx1 | tr -d ' \n')" -binary |
    base64 | sed 's/+/%2B/g; s#/#%2F#g; s/=/%3D/g'
}

azure() {
  local host=shop.blob.svc.cluster.local version=2020-12-06 end
  enter "$1" $host
  openssl rand 32 | base64 | tee account-key | rev | tr -d = | sed 's/$/=/' >wrong-account-key
  end=$(date -u -d +2days +%F)
  # For a container's token, Azurite denies restic's "init" with another error than the one that restic expects of Azure.
  echo "?sv=$version&ss=b&srt=sco&sp=rwdlc&se=$end&sig=$(signature shop rwdlc b sco '' "$end" '' '' $version '' '')" >sas-token
  sed s/sp=rwdlc/sp=rwdlac/ sas-token >wrong-sas-token
  bash "$here/publish.sh" blob shop 10000
  { request $host 10000 "backups?restype=container&$(tr -d '?' <sas-token)" -X PUT -H Content-Length:0 && touch ready; } &
  AZURITE_ACCOUNTS=shop:$(<account-key) exec "$azurite/node_modules/.bin/azurite-blob" --blobHost 0.0.0.0 --blobPort 10000 --location data \
    --cert ca.crt --key tls.key --disableTelemetry --skipApiVersionCheck --silent
}

case ${1:-} in
  install | gcs | azure) "$@" ;;
  *) echo 'usage: emulators.sh install gcs|azure | gcs FOLDER | azure FOLDER' >&2; exit 2 ;;
esac
