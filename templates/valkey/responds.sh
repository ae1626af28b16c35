# shellcheck shell=sh
# responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
# At maxclients, a TLS port closes the connection without a reply, so only known failures count.
reply=$(timeout 8 @{cli} -h 127.0.0.1 -p "$1" ping 2>&1)
[ $? -le 1 ] || { echo "no reply within 8 s: $reply" && exit 1; }
case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
