# librdkafka's command-line client.
# shellcheck disable=SC2154 # images.sh sets "path".
debian kcat trixie kcat
image test/kcat:1 '"User":"1000","Env":["PATH='"$path"'"]' kcat
