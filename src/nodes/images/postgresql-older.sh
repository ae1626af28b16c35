# PostgreSQL 17, for a major upgrade. It keeps Debian's Python 3.13, as a custom image would.
# shellcheck disable=SC2154
. "$here/images/postgresql-layout.sh"
postgresql trixie 17

# Upstream's images have the current Patroni. Debian's 4.0.7 cannot log in to a current etcd.
patroni=4.1.5
once "$cache/patroni-$patroni" python3 -m pip install --quiet --no-deps --no-compile --target . "patroni==$patroni"
rm -r server/usr/lib/python3/dist-packages/patroni
cp -a "$cache/patroni-$patroni/patroni" server/usr/lib/python3/dist-packages
postgresql_image
