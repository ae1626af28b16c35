# Valkey of Debian. A suite keeps only its newest version, so no more of it can be fixed.
. "${here:?}/images/valkey-layout.sh"
valkey sid 9
