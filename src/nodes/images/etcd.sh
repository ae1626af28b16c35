# etcd, built from its published Go modules. Like the makers' image, it has no shell.
sources=$here/images/etcd
reads "$sources"
build() {
  # The compiler's options are those of src/kube/programs.sh, so that Go's cache has some of it.
  CGO_ENABLED=0 GOGC=off GOMEMLIMIT=1536MiB go build -C "$sources" -buildvcs=false -trimpath "-gcflags=all=-l -dwarf=false -c=1" -ldflags '-s -w' -o "$PWD/etcd" .
}
built=$cache/etcd-$(cat "$sources"/* | sha256sum | cut -c1-16)
once "$built" build
mkdir -p server/usr/local/bin
cp "$built/etcd" server/usr/local/bin
ln -s etcd server/usr/local/bin/etcdctl
image "quay.io/coreos/etcd:v$("$built/etcd" --version | sed -n 's/^etcd Version: //p')" '"Env":["PATH='$path'"],"Cmd":["/usr/local/bin/etcd"]' server
