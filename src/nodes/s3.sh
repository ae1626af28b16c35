#!/usr/bin/env bash
# An S3 server for the tests of backups: SeaweedFS, from conda-forge. All commands but the first run inside the cluster.
#
#   s3.sh install          downloads SeaweedFS, and prints the directory of its program. Needs micromamba
#   s3.sh serve FOLDER     serves the bucket "backups" at https://s3.storage.svc.cluster.local:8333, with FOLDER/ca.crt
#   s3.sh list PATH        prints the names of all objects below that path of the bucket
#   s3.sh damage NAME...   changes bytes in these objects
set -euo pipefail
here=$(dirname "$(realpath "$0")")
# 4.18 keeps reading its log while it is idle. Source: seaweedfs/seaweedfs pull request 9039.
programs=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/seaweedfs-4.09
# SeaweedFS names its sockets in /tmp after its ports, so the servers of two clusters would reach each other.
port=$((12000 + $(cksum <<<"${KUBECONFIG-}" | cut -d' ' -f1) % 1900 * 4))
master=127.0.0.1:$port filer=http://127.0.0.1:$((port + 2))

install() {
  mkdir -p "${programs%/*}"
  exec 9>"$programs.lock"
  flock 9
  if [ ! -x "$programs/bin/weed" ]; then
    command -v micromamba >/dev/null || { echo 'the tests of backups need micromamba, to install SeaweedFS' >&2; exit 1; }
    micromamba create --quiet --yes --prefix "$programs" --channel conda-forge seaweedfs=4.09 >&2
  fi
  echo "$programs/bin"
}

prepare() {
  until curl -fs "$filer/" >/dev/null; do sleep 1; done
  "$programs/bin/weed" shell -master="$master" <<<'s3.bucket.create -name backups'
  until (: <>/dev/tcp/127.0.0.1/8333) 2>/dev/null; do sleep 1; done
  touch ready
}

serve() {
  (install) >/dev/null
  mkdir -p "$1/data"
  cd "$1"
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=s3 -addext subjectAltName=DNS:s3.storage.svc.cluster.local \
    -keyout tls.key -out ca.crt
  echo '{"identities": [{"name": "test", "credentials": [{"accessKey": "test", "secretKey": "test-secret"}],
    "actions": ["Admin", "Read", "Write", "List"]}]}' >keys.json
  bash "$here/publish.sh" storage s3 8333
  prepare &
  exec "$programs/bin/weed" server -dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=1024 \
    -volume.max=40 -master.port="$port" -volume.port=$((port + 1)) -filer.port=$((port + 2)) -s3 \
    -s3.ip.bind=0.0.0.0 -s3.port=$((port + 3)) -s3.port.https=8333 -s3.port.iceberg=0 -s3.config=keys.json -s3.cert.file=ca.crt -s3.key.file=tls.key
}

# A directory has the highest bit of its mode set.
list() {
  local kind name
  curl -fsS -H 'Accept: application/json' "$filer/buckets/backups/$1/?limit=100000" | python3 -c '
import json, sys
for entry in json.load(sys.stdin)["Entries"] or []:
    print(entry["Mode"] >> 31, entry["FullPath"].removeprefix("/buckets/backups/"))' | while read -r kind name; do
    if [ "$kind" = 1 ]; then list "$name"; else echo "$name"; fi
  done
}

damage() {
  local name file
  file=$(mktemp)
  for name; do
    curl -fsS -o "$file" "$filer/buckets/backups/$name"
    printf damaged | dd of="$file" bs=1 seek=$(($(stat -c %s "$file") / 3)) conv=notrunc status=none
    curl -fsS -o /dev/null -X PUT --data-binary "@$file" "$filer/buckets/backups/$name"
  done
  rm "$file"
}

case ${1:-} in
  install | serve | damage | list) "$@" ;;
  *) echo 'usage: s3.sh install | serve FOLDER | list PATH | damage NAME...' >&2; exit 2 ;;
esac
