# shellcheck shell=sh
# responds.sh PORT: succeeds if the local server handles connections. One that loads, runs a script or has reached maxclients does.
# At maxclients, it closes the connection, with TLS even without a reply. The CLI then fails, or dies of SIGPIPE (141).
reply=$(timeout 8 @{cli} -h 127.0.0.1 -p "$1" ping 2>&1)
case $? in 0 | 1 | 141) ;; *) echo "${reply:-no reply within 8 s}" && exit 1 ;; esac
case $reply in *refused* | *ertificate*) echo "$reply" && exit 1 ;; esac
