# PostgreSQL 16, for an upgrade across two major versions. No suite of Debian has it, so conda-forge's build replaces the server of 17.
# shellcheck disable=SC2034,SC2154
. "$here/images/postgresql-layout.sh"
postgresql trixie 17
current_patroni

# With the prefix /usr, the server finds the time zones also when its programs are copied into another image.
install_postgresql() {
  command -v micromamba >/dev/null || { echo 'the image of PostgreSQL 16 needs micromamba'; return 1; }
  micromamba create --quiet --yes --always-copy --prefix "$PWD/files" --relocate-prefix /usr --channel conda-forge "postgresql=$version"
  rm -rf files/{conda-meta,include,sbin,lib/{*.a,terminfo,icu},share/{doc,man,terminfo,zoneinfo}}
  find files/bin -mindepth 1 ! -name 'pg*' ! -name '*db' ! -name postgres ! -name psql -delete
}
version=16.14
once "$cache/postgresql-$version" install_postgresql
rm -r server/usr/{lib,share}/postgresql/17
cp -a "$cache/postgresql-$version/files" server/usr/lib/postgresql/16
# The programs were compiled with the length of conda's placeholder for the prefix, 255. With another, they are not relocatable.
perl -0777 -pi -e 's{(?<=\0)(/usr/[a-z/]+)\0{251}}{"/" x 251 . $1}ge' server/usr/lib/postgresql/16/bin/*
programs="PATH=/usr/lib/postgresql/16/bin:$path"
# This build's clients look for the socket in /tmp.
postgresql_image PGHOST=/var/run/postgresql
