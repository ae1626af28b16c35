# For the scripts of ZooKeeper. Source: 31z4/zookeeper-docker 3.9.4/Dockerfile, on Temurin's Ubuntu image.
# shellcheck disable=SC2154
reads "$here/images/zookeeper-layout.sh"

# zookeeper MODULE: the image with that module's jars.
zookeeper() {
  local version home variables
  version=$(jar_version "$1" zookeeper)
  home=apache-zookeeper-$version-bin
  debian server "$shared_suite" curl gosu netcat-openbsd perl-base wget
  ln -s nc.openbsd server/usr/bin/nc
  sed -i 's/appuser/zookeeper/; s#:/home:#:/home/zookeeper:#' server/etc/{passwd,group}
  scripts server zookeeper
  mv server/apache-zookeeper "server/$home"
  # With the test client, which needs the server's Netty for TLS.
  jars server "$1" "$home/lib" clients
  owned 1000:1000 755 server/{conf,data,datalog,logs,"$home"{,/bin,/lib}}
  variables=$(printf ',"%s"' ZOOCFGDIR=/conf ZOO_{CONF_DIR=/conf,DATA_DIR=/data,DATA_LOG_DIR=/datalog,LOG_DIR=/logs} \
    ZOO_{TICK_TIME=2000,INIT_LIMIT=5,SYNC_LIMIT=2,MAX_CLIENT_CNXNS=60,STANDALONE_ENABLED=true,ADMINSERVER_ENABLED=true} \
    ZOO_AUTOPURGE_{PURGEINTERVAL=0,SNAPRETAINCOUNT=3})
  image "zookeeper:$version" '"Env":["PATH='"$path:/$home/bin"'"'"$variables"'],"WorkingDir":"/'"$home"'",
    "Volumes":{"/data":{},"/datalog":{},"/logs":{}},"Entrypoint":["/docker-entrypoint.sh"],"Cmd":["zkServer.sh","start-foreground"]' java server
}
