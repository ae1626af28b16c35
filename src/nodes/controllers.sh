#!/usr/bin/env bash
# Third-party controllers for tests outside CI. They run as processes beside the nodes, with the administrator's permissions.
#
#   controllers.sh build NAME   builds its programs; outside the cluster, whose network has no way out
#   controllers.sh serve NAME   installs its CRDs, and runs it in the working directory; inside the cluster. Creates the file NAME.ready
#
# NAME is argocd, flux, cert-manager or prometheus-operator. The first two come with a Git server for the working directory, at port 8418.
set -euo pipefail
programs=$(dirname "$(realpath "$0")")/../kube/programs.sh

build() {
  case $1 in
    argocd) "$programs" build argocd git-server ;;
    flux) "$programs" build source-controller kustomize-controller git-server ;;
    *) "$programs" build "$1" ;;
  esac
}

# start PROGRAM ARGUMENT...
start() {
  GOGC=200 GOMAXPROCS=1 "$("$programs" path "$1")" "${@:2}" >>"$1.log" 2>&1 &
}

# crds MODULE PATH
crds() {
  kubectl apply --server-side --force-conflicts -f "$("$programs" sources "github.com/$1")/$2" -o name |
    xargs kubectl wait --for=condition=Established --timeout=5m
}

namespace() {
  kubectl apply -f - <<<"{apiVersion: v1, kind: Namespace, metadata: {name: $1}}"
}

argocd() {
  local sources
  sources=$("$programs" sources github.com/argoproj/argo-cd/v3)
  install -D -t bin "$sources/hack/git-verify-wrapper.sh"
  PATH=$PWD/bin:$PATH
  crds argoproj/argo-cd/v3 manifests/crds/application-crd.yaml
  crds argoproj/argo-cd/v3 manifests/crds/appproject-crd.yaml
  namespace argocd
  kubectl -n argocd apply -f "$sources/manifests/base/config/argocd-cm.yaml" -f - <<END
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: test}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec:
  sourceRepos: ["*"]
  destinations: [{server: "*", namespace: "*"}]
  clusterResourceWhitelist: [{group: "*", kind: "*"}]
END
  export ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false ARGOCD_ASK_PASS_SOCK=/run/argocd.sock
  redis-server --bind 127.0.0.1 --port 16379 --save '' >redis.log &
  start git-server 127.0.0.1:8418
  start argocd argocd-repo-server --redis 127.0.0.1:16379 --address 127.0.0.1 --port 18081 --metrics-port 18084 --disable-tls --client-ca-path=
  start argocd argocd-application-controller --redis 127.0.0.1:16379 --namespace argocd --metrics-port 18082 \
    --repo-server 127.0.0.1:18081 --repo-server-plaintext
}

flux() {
  crds fluxcd/source-controller config/crd/bases
  crds fluxcd/kustomize-controller config/crd/bases
  namespace flux-system
  mkdir -p artifacts
  start git-server 127.0.0.1:8418
  start source-controller --storage-path "$PWD/artifacts" --storage-{,adv-}addr=127.0.0.1:19090 --metrics-addr=0 --health-addr=0
  start kustomize-controller --metrics-addr=0 --health-addr=0
}

cert-manager() {
  crds cert-manager/cert-manager deploy/crds
  namespace cert-manager
  start cert-manager
}

prometheus-operator() {
  crds prometheus-operator/prometheus-operator example/prometheus-operator-crd
  start prometheus-operator --web.listen-address=127.0.0.1:18080
}

serve() {
  export TMPDIR=$PWD/tmp
  mkdir -p "$TMPDIR"
  "$1"
  touch "$1.ready"
  wait
}

case "${1-} ${2-}" in
  build\ ?* | serve\ ?*) "$@" ;;
  *) echo 'usage: controllers.sh build|serve argocd|flux|cert-manager|prometheus-operator' >&2; exit 2 ;;
esac
