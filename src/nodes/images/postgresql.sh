# PostgreSQL 18 in the layout of the default image.
. "$here/images/postgresql-layout.sh"
postgresql sid 18

# 17.12 gives every column the option pg_attver, which the earlier 18.6 rejects. Until Debian has a later 18, pg_upgrade works between
# the two only if pg_dump leaves out the columns' options. Both strings have the same length.
if [ "${version:?}" = 18.6 ]; then LC_ALL=C sed -i 's/a\.attoptions/NULL::text[]/g' server/usr/lib/postgresql/18/bin/pg_dump; fi

# The published image has Ubuntu 22.04's Python. Its compiled libraries come from conda-forge too, and the others from Debian.
install_python() {
  command -v micromamba >/dev/null || { echo 'the image of PostgreSQL needs micromamba, to install Python 3.10'; return 1; }
  micromamba create --quiet --yes --always-copy --prefix "$PWD/python" --channel conda-forge python=3.10 psycopg2 psutil pyyaml
  rm -rf python/{conda-meta,include,share,lib/*.a,lib/python3.10/{idlelib,lib2to3,site-packages/{pip,setuptools}*}}
  echo /usr/lib/python3/dist-packages >python/lib/python3.10/site-packages/debian.pth
  python/bin/python3.10 -m compileall -q -f --invalidation-mode unchecked-hash python/lib/python3.10 >/dev/null
}
once "$cache/python-3.10" install_python
rm -rf server/usr/{bin,lib}/python3.*
cp -a "$cache/python-3.10/python" server/opt
ln -sf /opt/python/bin/python3.10 server/usr/bin/python3
postgresql_image

# Leaves a volume as Bitnami's images do: user 1001, en_US.UTF-8, no files of configuration beside the data.
mkdir -p chart/etc
user chart bitnami 1001 /tmp
cat >chart/start.sh <<'END'
set -e
PGPASSWORD=$(cat "$POSTGRES_PASSWORD_FILE")
export PGPASSWORD
if [[ ${REPMGR_PRIMARY_HOST:-$HOSTNAME} == "$HOSTNAME"* ]]; then
  initdb -U postgres --pwfile="$POSTGRES_PASSWORD_FILE" --locale=en_US.UTF-8 --no-data-checksums
else
  until pg_basebackup -h "$REPMGR_PRIMARY_HOST" -U postgres -D "$PGDATA" -R -c fast; do sleep 2; done
fi
rm -f "$PGDATA"/{postgresql,pg_hba,pg_ident}.conf
printf '%s\n' "listen_addresses='*'" "unix_socket_directories='/tmp'" wal_keep_size=128MB >/tmp/postgresql.conf
printf '%s\n' 'local all all trust' 'host all,replication all all md5' >/tmp/pg_hba.conf
exec postgres --config-file=/tmp/postgresql.conf --hba_file=/tmp/pg_hba.conf
END
image "bitnami/postgresql:$version.0" '"Env":["'$programs'"],"User":"1001","Cmd":["bash","/start.sh"]' server chart
