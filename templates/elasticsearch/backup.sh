# shellcheck shell=dash disable=SC2034,SC2154
# A backup is a snapshot, which the nodes write themselves. Two writers would corrupt a repository, so each cluster has its own,
# named after its UUID, and a source is registered read-only.
own=statefulstack source=statefulstack-source scratch=@{scratch} part_plural=indices server_port=@{port}
. "$here/sample.sh"
# Elasticsearch creates the others by itself.
user_data='*,-.*,-ilm-history-*'

# Only the members mount this volume.
has_data() (volume=@{volume} && { @{has-data}; })
restore_member() { say 'the restore Job runs when the nodes have started'; }

# api METHOD PATH [BODY]: prints the answer. The password reaches curl on its standard input.
api() {
  local answer
  answer=$({ [ ! -e @{password} ] || printf 'Authorization: Basic %s\n' "$(printf 'elastic:%s' "$(cat @{password})" | base64 | tr -d '\n')"; } |
    curl -sS --connect-timeout 5 -m 900@{tls} -w '%{http_code}' -H @- -X "$1" ${3:+-H 'Content-Type: application/json' -d "$3"} \
      "@{url}/$2" 2>&1) || fail "Elasticsearch does not answer: $answer"
  case $answer in
    *2[0-9][0-9]) echo "${answer%???}" ;;
    *) fail "Elasticsearch refuses $1 /${2%%\?*}: $(echo "$answer" | cut -c1-400)" ;;
  esac
}

# value KEY: the first value of that key in the JSON on standard input.
value() { { grep -oE "\"$1\":\"?[^\",}]*" || true; } | sed -nE '1s/^"[^"]*":"?//p'; }

# repository store|source READONLY
repository() {
  local place=bucket
  [ "$kind" != azure ] || place=container
  printf '{"type":"%s","settings":{"client":"statefulstack_%s","%s":"%s","base_path":"%s","readonly":%s}}' \
    "$kind" "$1" "$place" "$bucket" "$path/snapshots/$history" "$2"
}

# Before 9.6, a node may not read the token of EKS Pod Identity. Source: elastic/elasticsearch pull request 151614.
check_identity() {
  [ "$kind" != s3 ] || [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ] ||
    fail 'Elasticsearch needs IRSA, and cannot use EKS Pod Identity: annotate its ServiceAccount with eks.amazonaws.com/role-arn, and restart the pods'
}

current_history() { api GET '_cluster/state/version?filter_path=cluster_uuid' | value cluster_uuid; }

is_restored() {
  local uuid marker
  uuid=$(current_history) && marker=$(api GET '_cluster/settings?flat_settings=true' | value cluster.metadata.statefulstack_restored) &&
    [ -n "$uuid" ] && [ "$marker" = "$uuid" ]
}

# A killed test may have left a red scratch index.
is_up() (api GET "_cluster/health/*,-$scratch*?expand_wildcards=all&wait_for_nodes=ge($(echo "$members" | wc -w))&wait_for_status=${1:-red}&timeout=5s")
is_ready() { is_up yellow && { [ -z "$has_source" ] || is_restored || ! echo 'the restore is not complete'; }; }

take() {
  local state=IN_PROGRESS polls=0
  api PUT "_snapshot/$own" "$(repository store false)" >/dev/null
  api PUT "_snapshot/$own/$ref" '{"indices":"*,-'"$scratch"'*"}' >/dev/null
  while [ "$state" = IN_PROGRESS ]; do
    sleep 3
    state=$(api GET "_snapshot/$own/$ref?filter_path=snapshots.state" | value state)
    # The status asks all nodes.
    polls=$((polls + 1))
    [ $((polls % 5)) != 0 ] ||
      note_progress nodes "$(api GET '_snapshot/_status?filter_path=snapshots.stats.processed' | value size_in_bytes)"
  done
  # A snapshot that is PARTIAL lacks shards.
  [ "$state" = SUCCESS ] || fail "the snapshot $ref is $state: $(api GET "_snapshot/$own/$ref" | value reason)"
  size=$(api GET "_snapshot/$own/$ref/_status?filter_path=snapshots.stats.total" | value size_in_bytes)
}

stored_refs() { api GET "_cat/snapshots/$own?h=id" | grep -E '^[0-9]{8}-[0-9]{6}$' || true; }
discard() { for unused_ref; do api DELETE "_snapshot/$own/$unused_ref" >/dev/null; done; }

# await_shards INDICES: a restore that fails leaves its primary shards unassigned, and reports no error.
await_shards() {
  local shards
  while :; do
    shards=$(api GET "_cat/shards/$1?h=prirep,state,unassigned.reason,unassigned.details" | awk '$1 == "p" && $2 != "STARTED" && $2 != "RELOCATING"')
    [ -n "$shards" ] || return 0
    if [ "$(api GET '_cluster/state/customs?filter_path=restore.snapshots.state')" = '{}' ] &&
      api GET "_cluster/health/$1?filter_path=status" | grep red >/dev/null; then
      fail "shards cannot be restored: $(echo "$shards" | sed -n 1p | tr -s ' ' | cut -c1-400)"
    fi
    sleep 2
  done
}

# names_in REPOSITORY FIELD
names_in() { api GET "_snapshot/$1/$ref?filter_path=snapshots.$2" | { grep -oE '"[^"]*"[],]' || true; } | sed 's/^"//; s/".$//'; }
delete_scratch() (api DELETE "$scratch?ignore_unavailable=true" >/dev/null)

# The scratch space is the cluster itself: one hidden index at a time, without replicas. A restore verifies every checksum.
restore_to_scratch() {
  local documents
  delete_scratch
  api POST "_snapshot/$own/$ref/_restore" '{"indices":"'"$1"'","include_aliases":false,"feature_states":["none"],
    "rename_pattern":"^.+$","rename_replacement":"'"$scratch"'","ignore_index_settings":["index.lifecycle.name"],
    "index_settings":{"index.number_of_replicas":0,"index.auto_expand_replicas":"false","index.hidden":true}}' >/dev/null
  await_shards "$scratch"
  documents=$(api GET "$scratch/_count" | value count)
  say "the index $1 has $documents documents"
}

starts_of_nodes() { api GET '_nodes/jvm?filter_path=nodes.*.jvm.start_time_in_millis' | grep -oE ':[0-9]+' | sort | xargs; }

# A rollout does not wait for the scratch index, so a failure counts only if no node has restarted meanwhile.
test_part() {
  local before status
  while :; do
    before=$(starts_of_nodes) || before=unknown
    set +e
    (
      set -e
      restore_to_scratch "$1"
    )
    status=$?
    set -e
    [ "$status" != 0 ] && [ "$(starts_of_nodes 2>/dev/null)" != "$before" ] || return "$status"
    say "a node has restarted, so the index $1 is tested again"
    await 'all nodes' is_up
  done
}

test_backup() {
  local indices system_indices
  indices=$(names_in "$own" indices)
  system_indices=$(names_in "$own" feature_states.indices)
  trap "await 'the cluster' delete_scratch" EXIT
  echo "$indices" | grep -vxF "${system_indices:-/}" >"$tmp/indices" || true
  test_sample "$tmp/indices"
}

command_finish() {
  local existing restored index
  await 'all nodes' is_up
  if is_restored; then
    say 'the cluster is already restored'
    return
  fi
  open_source
  existing=$(api GET "_resolve/index/$user_data?expand_wildcards=open,closed")
  if echo "$existing" | grep '"name"' >/dev/null; then
    # Elasticsearch continues a restore after this Job was killed.
    restored=$(api GET '_cat/recovery?h=repository,snapshot' && api GET '_cluster/state/customs?filter_path=restore.snapshots.snapshot')
    echo "$restored" | grep -F "$ref" >/dev/null ||
      fail 'the cluster has indices, so nothing is restored: remove .restoredFrom, or restore into a new stack before clients write'
  else
    api PUT "_snapshot/$source" "$(repository source true)" >/dev/null
    # The feature states have the source's users and passwords.
    api POST "_snapshot/$source/$ref/_restore" \
      '{"indices":"'"$user_data"'","include_global_state":true,"feature_states":["none"]}' >/dev/null
  fi
  await_shards '*'
  existing=$(api GET '_cat/indices?h=index&expand_wildcards=all' | tr -d ' ')
  restored=$(names_in "$source" indices)
  index=$(echo "$restored" | grep -vE '^(\.|ilm-history-|$)' | grep -vxF "$existing" | sed -n 1p || true)
  [ -z "$index" ] || fail "the index $index of the backup is missing: restore into a new stack"
  api PUT _cluster/settings '{"persistent":{"cluster.metadata.statefulstack_restored":"'"$(current_history)"'"}}' >/dev/null
  say 'the restore is complete'
}
