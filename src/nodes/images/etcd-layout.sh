# For etcd.sh and etcd-older.sh. Like the published image, these have no shell and no C library.
# shellcheck disable=SC2086,SC2154
sources=$here/images/etcd
reads "$here/images/etcd-layout.sh" "$sources"

build_etcd() {
  bash "$checkout/src/kube/programs.sh" go build -C "$sources" -modfile "$1.mod" -ldflags '-s -w' -o "$PWD/etcd" .
}

# etcd_image NAME: builds etcd from the published Go modules that etcd/NAME.mod pins.
etcd_image() {
  local built
  built=$cache/etcd-$(cat "$sources"/{"$1".mod,"$1".sum,main.go} | sha256sum | cut -c1-16)
  once "$built" build_etcd "$1"
  mkdir -p server/usr/local/bin
  cp "$built/etcd" server/usr/local/bin
  ln -s etcd server/usr/local/bin/etcdctl
  ln -s etcd server/usr/local/bin/etcdutl
  mkdir -p server/{etc/ssl/certs,tmp,var/lib/etcd}
  chmod 1777 server/tmp
  cat /usr/share/ca-certificates/mozilla/*.crt >server/etc/ssl/certs/ca-certificates.crt
  image "quay.io/coreos/etcd:v$("$built/etcd" --version | sed -n 's/^etcd Version: //p')" \
    '"Env":["PATH='$path'"],"WorkingDir":"/var/lib/etcd","Cmd":["/usr/local/bin/etcd"]' server
}
