# The same as backup.sh, with restic's clients for Azure and Google.
# shellcheck disable=SC2034,SC2154
reads "$here/images/backup.sh"
clouds=-clouds
. "$here/images/backup.sh"
