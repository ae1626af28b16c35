# Starts a Sentinel. It writes what it learns into its own configuration file, so that file is on the volume.
set -eu
. @{folder}lib.sh
. @{folder}settings.sh

# Three Sentinels never reach a quorum of four, so they promote a replica only on request. That quorum is in a file of its own,
# because older manifests would keep it after a rollback. They then find no file, and ask the other Sentinels.
if $is_durable; then
  quorum=4 file=/data/durable.conf
  [ ! -s /data/sentinel.conf ] || mv /data/sentinel.conf $file
else
  quorum=2 file=/data/sentinel.conf
  [ -s $file ] || [ ! -s /data/durable.conf ] || mv /data/durable.conf $file
fi
if [ ! -s $file ]; then
  # The first start, or the volume is lost: ask the other Sentinels, then the servers.
  find_primary 1 || for server in $(servers); do
    info=$(ask "$server" 6379 info replication) || continue
    [ "$(echo "$info" | field role)" != master ] || { primary=$server && break; }
    primary=${primary:-$(echo "$info" | field master_host)}
  done
  primary=${primary:-@{first}}
  {
    echo "sentinel monitor @{name} $primary 6379 $quorum"
    # Sentinel learns of replicas only from the primary, and one that has lost its disk does not start.
    servers | grep -vxF "$primary" | sed 's/.*/sentinel known-replica @{name} & 6379/'
  } >$file.new
  mv $file.new $file
fi
# Sentinel also wrote the old password, ports and quorum into it.
sed -i -e '/^sentinel /!d' -e "/^sentinel monitor /s/[0-9]*\$/$quorum/" $file

exec @{program}-server $file --sentinel - <<END
@{tls}dir /data
maxclients $maxclients
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
@{users}requirepass '$REDISCLI_AUTH'
sentinel sentinel-pass $REDISCLI_AUTH
sentinel auth-pass @{name} $REDISCLI_AUTH
sentinel announce-ip $SELF
sentinel down-after-milliseconds @{name} 5000
sentinel failover-timeout @{name} 10000
END
