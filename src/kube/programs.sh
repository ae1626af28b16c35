#!/usr/bin/env bash
# The programs of Kubernetes' own code that the tests ask. Needs Go and its module proxy.
#
#   programs.sh build PROGRAM...   builds what is not built yet, or waits for the process that does
#   programs.sh path PROGRAM       where it is or would be
#   programs.sh sources MODULE     the directory of a built controller's Go module, which has its CRDs
#   programs.sh go ARGUMENT...     Go with the options of these builds, so that what it has compiled for them serves others too
#   programs.sh pin VERSION FILE   writes FILE.mod and FILE.sum anew for another version of Kubernetes, with the same Go. FILE is go or oldest
#
# PROGRAM is check (the newest version of Kubernetes), check-oldest, cluster, kubectl, helm, state-metrics, or flux. They lie in the user's cache, so that every
# checkout with the same sources finds them. kubectl-oldest comes from conda-forge instead, and needs micromamba.
# Only tests outside CI need git-server and the controllers: argocd, kustomize-controller, source-controller, cert-manager and prometheus-operator.
set -euo pipefail

folder=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/kube

# Older than the oldest supported kubectl, because mirrors of conda-forge lack 1.26 to 1.28.
oldest_kubectl=1.25.3

path() {
  if [ "$1" = kubectl-oldest ]; then
    echo "$folder/conda-$oldest_kubectl/bin/kubectl"
    return
  fi
  echo "$folder/$1-$(find "$(modules "$1")".{mod,sum} "${1%-oldest}"/*.go -exec cat {} + 2>/dev/null | sha256sum | cut -c1-16)"
}

# One list of modules for all that can share it. One library in another version, and Go compiles all of Kubernetes' client again.
modules() {
  case $1 in
    check-oldest) echo oldest ;;
    flux) echo flux ;;
    argocd | *-controller | cert-manager | prometheus-operator) echo controllers ;;
    *) echo go ;;
  esac
}

sources() {
  go list -modfile controllers.mod -m -f '{{.Dir}}' "$1"
}

package() {
  case $1 in
    helm) echo helm.sh/helm/v4/cmd/helm ;;
    # Not a part of the cluster: tests call it thousands of times, and a program with all servers in it starts slowly.
    kubectl) echo k8s.io/kubernetes/cmd/kubectl ;;
    state-metrics) echo k8s.io/kube-state-metrics/v2 ;;
    *-controller) echo "github.com/fluxcd/$1" ;;
    prometheus-operator) echo github.com/prometheus-operator/prometheus-operator/cmd/operator ;;
    *) echo "./${1%-oldest}" ;;
  esac
}

# Compiling is a large part of a first test run. Without inlining and debug information it takes a third less time, and another fifth less
# with one thread for each package and without collecting garbage. Go's own library keeps its inlining: that takes seconds, and programs
# that read JSON and YAML need a third less time. Go uses all processors for minutes, so it lets everything else go first.
quick_go() {
  CGO_ENABLED=0 GOGC=off GOMEMLIMIT=1536MiB \
    GOFLAGS="-buildvcs=false -trimpath '-gcflags=all=-l -dwarf=false -c=1' '-gcflags=std=-dwarf=false -c=1'" nice go "$@"
}

build() {
  local program binary
  mkdir -p "$folder"
  exec 9>"$folder/lock"
  for program; do
    binary=$(path "$program")
    if [ "$program" = kubectl-oldest ] && [ ! -x "$binary" ]; then
      micromamba create --quiet --yes --no-deps --prefix "${binary%/bin/*}" --channel conda-forge "kubernetes-client=$oldest_kubectl" >&2
    fi
    until [ -x "$binary" ] || has_lock; do sleep 2; done
    if [ -x "$binary" ]; then continue; fi
    echo "building $program from its sources; the first time takes some minutes" >&2
    quick_go build -modfile "$(modules "$program").mod" -o "$binary.$$" -ldflags "-s -w $(version "$program")" "$(package "$program")"
    # Other checkouts may still use theirs.
    find "$folder" -name "$program-????????????????" -mtime +7 -delete
    mv "$binary.$$" "$binary"
  done
}

# Kubernetes' programs learn their version from the linker.
version() {
  case $1 in
    helm | state-metrics | flux) ;;
    *) echo "-X k8s.io/component-base/version.gitVersion=$(grep -oE 'k8s.io/kubernetes v[0-9.]+' "$(modules "$1").mod" | cut -d' ' -f2)" ;;
  esac
}

# Takes it if it is free, until this process ends: two builds at once would both compile what they share. macOS has no flock.
has_lock() {
  ! command -v flock >/dev/null || flock --nonblock 9
}

# The published Kubernetes requires its own libraries as v0.0.0; their real version has the same minor and patch.
pin() {
  local version=$1 file=$2 mod library header others
  header=$(sed '/^go /q' "$file.mod")
  # These have versions of their own, and keep them.
  others=$(grep -oE '(github.com/coredns/coredns|go.etcd.io/etcd/server/v3|helm.sh/helm/v4|k8s.io/kube-state-metrics/v2|sigs.k8s.io/kube-network-policies) v[0-9.]+' "$file.mod" | sed 's/^/require /' || true)
  mod=$(cd / && go mod download -json "k8s.io/kubernetes@v$version" | sed -n 's/.*"GoMod": "\(.*\)".*/\1/p')
  {
    printf '%s\n\nrequire k8s.io/kubernetes v%s\n%s\n\nreplace (\n' "$header" "$version" "$others"
    for library in $(sed -n 's/^\t\(k8s.io\/[a-z-]*\) v0\.0\.0$/\1/p' "$mod" | sort) k8s.io/sample-cli-plugin; do
      printf '\t%s => %s v0.%s\n' "$library" "$library" "${version#1.}"
    done
    printf ')\n'
  } > "$file.mod"
  rm -f "$file.sum"
  local program packages=()
  for program in check check-oldest cluster kubectl helm state-metrics; do
    if [ "$(modules "$program")" = "$file" ]; then packages+=("$(package "$program")"); fi
  done
  go list -mod=mod -modfile "$file.mod" -buildvcs=false -deps "${packages[@]}" >/dev/null # fills in the rest
}

command=$1
shift
case $command in
  go) quick_go "$@" ;;
  *) cd "$(dirname "$0")" && "$command" "$@" ;;
esac
