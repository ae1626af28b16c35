# etcd 3.5, for the upgrade and the rollback. Debian's is too old to upgrade from.
. "${here:?}/images/etcd-layout.sh"
etcd_image older
