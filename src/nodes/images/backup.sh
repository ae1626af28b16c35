# The images from which pods copy their tools for backups.
# shellcheck disable=SC2086,SC2154
. "$here/images/busybox.sh"

# The published restic is linked statically, unlike those of Debian and conda-forge. Its go.sum pins what it needs.
version=0.18.1
build_restic() {
  cp -r --no-preserve=mode "$(go mod download -json "github.com/restic/restic@v$version" | sed -n 's/.*"Dir": "\(.*\)".*/\1/p')" source
  # The clients of Azure and Google would take most of the build's time.
  [ -n "${clouds-}" ] || sed -i -E '/backend\/(azure|gs)"|\((azure|gs)\.NewFactory/d' source/cmd/restic/global.go
  bash "$checkout/src/kube/programs.sh" go build -C source -ldflags '-s -w' -o "$PWD/restic" ./cmd/restic
  rm -rf source
}
once "$cache/restic-$version${clouds-}" build_restic
install -D "$cache/restic-$version${clouds-}/restic" restic/usr/bin/restic
mkdir -p restic/etc/ssl/certs
cat /usr/share/ca-certificates/mozilla/*.crt >restic/etc/ssl/certs/ca-certificates.crt
# BusyBox stands in for Alpine.
image "restic/restic:$version" '"Env":["PATH='$path':/sbin:/bin"],"Entrypoint":["/usr/bin/restic"]' shell restic
