# etcd of the default series.
. "${here:?}/images/etcd-layout.sh"
etcd_image go

# The Job of a secure stack copies its shell from the official BusyBox image.
. "$here/images/busybox.sh"
