# shellcheck shell=dash disable=SC2034,SC2154
# A backup has the definitions, and no messages: RabbitMQ can save those only from stopped nodes.
volume=@{volume} server_port=@{port}
nodes=$(for host in $members; do echo "rabbit@$host"; done)

has_data() { @{has-data}; }
restore_member() { say 'the restore Job runs when the nodes have started'; }

definitions() {
  # shellcheck disable=SC2086
  native escript "$here/definitions.escript" "$@" $nodes
}

is_ready() { if [ -n "$has_source" ]; then definitions settled; else definitions running; fi; }

take() {
  definitions export "$1/definitions.json"
  # A cluster without a majority takes no write, but still needs its backup.
  [ -n "$has_source" ] || definitions mark-original || say 'the next backup tries again to mark the cluster as not new'
  size=$(bytes_of "$1/definitions.json")
}

# The scratch node has its own cookie, and accepts no clients.
test_backup() {
  nodes=rabbit@localhost
  unset ERL_AFLAGS
  export HOME="$staging" ERL_EPMD_ADDRESS=127.0.0.1
  (umask 077 && tr -d '\n-' </proc/sys/kernel/random/uuid >"$HOME/.erlang.cookie")
  printf '%s\n' 'listeners.tcp = none' 'distribution.listener.interface = 127.0.0.1' 'disk_free_limit.absolute = 1MB' >"$staging/rabbitmq.conf"
  cp "$here/enabled_plugins" "$staging"
  start_server RABBITMQ_NODENAME=$nodes RABBITMQ_MNESIA_BASE="$staging/mnesia" RABBITMQ_LOG_BASE="$staging" RABBITMQ_LOGS=- \
    RABBITMQ_CONFIG_FILE="$staging/rabbitmq.conf" RABBITMQ_CONFIG_FILES="$staging/none" \
    RABBITMQ_ENABLED_PLUGINS_FILE="$staging/enabled_plugins" rabbitmq-server
  await_server definitions running
  definitions test "$staging/backup/definitions.json"
  stop_server
}

# A quorum queue gets its replicas on the nodes that run when it is declared.
command_finish() {
  local missing
  await 'all nodes' definitions all-running
  missing=$(definitions missing | tail -n 1)
  if [ "$missing" = nothing ]; then
    say 'the definitions are already restored'
  else
    volume=$tmp
    open_source
    definitions "restore-$missing" "$staging/backup/definitions.json"
  fi
}
