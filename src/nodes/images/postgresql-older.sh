# PostgreSQL 17, for a major upgrade. It keeps Debian's Python 3.13, as a custom image would.
# shellcheck disable=SC2154
. "$here/images/postgresql-layout.sh"
postgresql trixie 17
current_patroni
postgresql_image
