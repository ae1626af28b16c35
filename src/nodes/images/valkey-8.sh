# Valkey 8 of Debian 13, to upgrade from.
. "${here:?}/images/valkey-layout.sh"
valkey trixie 8
