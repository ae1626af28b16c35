# What PostgreSQL's images share: the user, folders, variables and stop signal of timescale/timescaledb-docker-ha's Dockerfile.
# shellcheck disable=SC2154
reads "$here/images/postgresql-layout.sh"

# postgresql SUITE MAJOR: fills the layer "server" with PostgreSQL and Patroni of Debian.
postgresql() {
  debian server "$1" "postgresql-$2" "postgresql-$2-"{timescaledb,pgvector,cron,pgaudit} pgbouncer \
    'patroni=4.*' python3-etcd libnss-wrapper locales gzip pgbackrest curl jq
  sed -i /^appuser:/d server/etc/{passwd,group}
  user server postgres 1000 /home/postgres
  mkdir -p server/home/postgres/pgdata server/run/postgresql server/usr/lib/locale server/var/{spool,log,lib}/pgbackrest server/etc/ssl/certs
  owned 1000:1000 755 server/home/postgres{,/pgdata}
  owned 1000:1000 1777 server/run/postgresql
  owned 1000:1000 750 server/var/{spool,log,lib}/pgbackrest
  ln -sf /home/postgres/pgdata/backup/pgbackrest.conf server/etc/pgbackrest.conf
  cat /usr/share/ca-certificates/mozilla/*.crt >server/etc/ssl/certs/ca-certificates.crt
  echo "shared_preload_libraries = 'timescaledb'" >>"server/usr/share/postgresql/$2/postgresql.conf.sample"
  [ -e server/var/run ] || ln -s /run server/var/run
  rm -rf server/usr/share/perl server/usr/lib/*/perl
  without server wget gcc git
  chroot server /usr/bin/localedef -i en_US -f UTF-8 en_US.UTF-8
  version=$(version_of "postgresql-$2")
  patroni=$(version_of patroni)
  programs="PATH=/usr/lib/postgresql/$2/bin:$path"
}

# Upstream's images have the current Patroni. Debian's 4.0.7 cannot log in to a current etcd.
current_patroni() {
  patroni=4.1.5
  once "$cache/patroni-$patroni" python3 -m pip install --quiet --no-deps --no-compile --target . "patroni==$patroni"
  rm -r server/usr/lib/python3/dist-packages/patroni
  cp -a "$cache/patroni-$patroni/patroni" server/usr/lib/python3/dist-packages
}

# postgresql_image [VARIABLE=VALUE]
postgresql_image() {
  # Python cannot keep compiled files in a read-only image, and would compile them at each start.
  chroot server /usr/bin/python3 -m compileall -q --invalidation-mode unchecked-hash /usr/lib >/dev/null || true
  image "timescale/timescaledb-ha:pg$version-patroni$patroni" '"Env":["'"$programs"'","PGDATA=/home/postgres/pgdata/data",
    "LC_ALL=C.UTF-8","LANG=C.UTF-8","PAGER=","PGBACKREST_CONFIG=/home/postgres/pgdata/backup/pgbackrest.conf",
    "PGBACKREST_STANZA=poddb"'"${1:+,\"$1\"}"'],"User":"postgres","WorkingDir":"/home/postgres","StopSignal":"SIGINT","Cmd":["postgres"]' server
}
