# For the scripts of Valkey and Redis. Source: debian/Dockerfile of valkey-io/valkey-container and redis/docker-library-redis.
reads "${here:?}/images/valkey-layout.sh"

# like_upstream PROGRAM: arranges Debian's valkey or redis in the layer "server" as the published image has it.
like_upstream() {
  local name
  scripts server valkey
  user server "$1" 999 /data
  mkdir server/data
  owned 999:999 755 server/data
  # Debian links the server to check-rdb.
  mv "server/usr/bin/$1-check-rdb" "server/usr/local/bin/$1-server"
  mv "server/usr/bin/$1"-{cli,benchmark} server/usr/local/bin
  for name in check-aof check-rdb sentinel; do ln -s "$1-server" "server/usr/local/bin/$1-$name"; done
  rm -rf "server/etc/$1"
  # The base is Debian's slim image.
  without server "$1-*" ps pgrep pkill pidwait pmap free top uptime vmstat watch kill sysctl openssl curl wget
}

settings_of() {
  echo '"Env":["PATH='"${path:?}"'"],"WorkingDir":"/data","Volumes":{"/data":{}},
    "Entrypoint":["docker-entrypoint.sh"],"Cmd":["'"$1"'-server"]'
}

# valkey SUITE MAJOR: the image of that suite's Valkey.
valkey() {
  local name
  debian server "$1" "valkey-server=$2.*" valkey-sentinel valkey-tools
  like_upstream valkey
  # Valkey's "make install" adds the names of Redis.
  for name in server cli benchmark check-aof check-rdb sentinel; do ln -s "valkey-$name" "server/usr/local/bin/redis-$name"; done
  image "valkey/valkey:$(version_of valkey-server)" "$(settings_of valkey)" server
}
