# Valkey of Debian. A suite keeps only its newest version, so no more of it can be fixed.
debian server sid 'valkey-server=9.*' valkey-sentinel valkey-tools
mkdir -m 777 server/data
image "valkey/valkey:$(version_of valkey-server)" '"Env":["PATH='$path'"],"WorkingDir":"/data","Cmd":["valkey-server"]' server
