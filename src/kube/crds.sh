#!/usr/bin/env bash
# Prints the paths of the published CRDs for what Environment.externalSecrets() writes, or with "gateway" that of TLSRoute.
# They come from pinned Go modules.
set -euo pipefail
cd /

folder() {
  local found
  found=$(go mod download -json "$1")
  grep -qF "\"Sum\": \"$2\"" <<<"$found" || {
    echo "$1 has another checksum than $2" >&2
    return 1
  }
  sed -n 's/.*"Dir": "\(.*\)".*/\1/p' <<<"$found"
}

if [ "${1-}" = gateway ]; then
  gateway=$(folder sigs.k8s.io/gateway-api@v1.7.1 h1:x+WlsLk2TOmma3KpSeZqqkGXgxLsgD4CWiEiRFdIXS0=)
  echo "$gateway/config/crd/standard/gateway.networking.k8s.io_tlsroutes.yaml"
  exit
fi
secrets=$(folder github.com/external-secrets/external-secrets@v1.3.2 h1:u2J8RjlHIeF0oZCqtl92adI/uZWUwOesJIDkfql6LqQ=)
certificates=$(folder github.com/cert-manager/cert-manager@v1.22.0 h1:njxhmdsMEFv2dUChCbyZfQyFaSUXQ5g3XE/fjayFkn4=)
printf '%s\n' "$secrets"/config/crds/bases/{external-secrets.io_externalsecrets,external-secrets.io_secretstores,generators.external-secrets.io_passwords}.yaml \
  "$certificates"/deploy/crds/cert-manager.io_{certificates,issuers}.yaml
