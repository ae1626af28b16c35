# Alive: the Sentinel answers, or DNS does not. Sentinel blocks while it resolves names, and a restart does not help.
sh @{folder}responds.sh 26379 || ! timeout 3 getent hosts "${SELF#*.}" >/dev/null
