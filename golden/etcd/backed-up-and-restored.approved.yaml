apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-gate
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
data:
  gate.sh: |
    # shellcheck shell=dash
    # etcd's bootstrap gate: gate.sh ETCD FLAG... It has the port, the marker and the log lines of gate/gate.sh, but runs in a copy of
    # BusyBox, because the image has no shell.
    #
    # A member with a write-ahead log starts at once. An empty one bootstraps only if all others answer that they are empty. It answers
    # "empty" itself until its cluster has had a leader, because etcd refuses to join a cluster that has never had one.
    busybox=/opt/statefulstack/gate/busybox marker=/var/lib/etcd/bootstrap-gate wal=/var/lib/etcd/data/member/wal only_joins=/opt/statefulstack/backup/tmp/only-joins
    gate_port=24680 ready=http://127.0.0.1:8080/readyz

    has_log() { "$busybox" ls "$wal"/*.wal >/dev/null 2>&1; }
    get() { "$busybox" timeout 3 "$busybox" wget -q -Y off -O - "$1" 2>/dev/null; }

    say() {
      [ "$1" = "${said-}" ] || echo "bootstrap gate: $1"
      said=$1
    }

    # state_of POD HOST PORT: prints empty, data or unknown. A server listens for peers even without a quorum.
    state_of() {
      case $(get "http://$2:$gate_port/state") in
        "empty $1") echo empty ;;
        # The gate of another pod, behind a stale DNS record.
        empty*) echo unknown ;;
        *) if "$busybox" nc -z -w 3 "$2" "$3" 2>/dev/null; then echo data; else echo unknown; fi ;;
      esac
    }

    # Sorts the other members into $data and $unknown, and sets $has_majority if most members have data.
    survey() {
      local member name address count=0 holders=0
      data='' unknown=''
      for member in $(echo "$cluster" | "$busybox" tr , ' '); do
        name=${member%%=*} address=${member##*/} count=$((count + 1))
        [ "$name" != "$POD_NAME" ] || continue
        case $(state_of "$name" "${address%:*}" "${address##*:}") in
          data) data=${data:+$data, }$name holders=$((holders + 1)) ;;
          unknown) unknown=${unknown:+$unknown, }$name ;;
        esac
      done
      has_majority=$((2 * holders > count))
    }

    # An empty member votes for any candidate, so it waits for a member that may have newer data than those that answer.
    may_start() {
      survey
      if [ "$has_majority" = 1 ] || [ -e "$marker/start" ]; then
        return
      elif [ -n "$unknown" ]; then
        [ -n "${said-}" ] || say "if a member is gone for good, this skips the wait, and can lose its data: touch $marker/start"
        say "this volume is empty; waiting for $unknown; has data: ${data:-none}"
      elif [ -z "$data" ] && [ -e "$only_joins" ]; then
        say 'this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it reads the backup store again'
      else
        return 0
      fi
      return 1
    }

    [ ! -d "$marker" ] && has_log && exec "$@"

    cluster='' is_fixed=''
    for flag; do
      case $flag in
        --initial-cluster=*) cluster=${flag#*=} ;;
        --initial-cluster-state=*) is_fixed=yes ;;
      esac
    done

    # The first process of a container gets no signal that it does not handle.
    trap 'exit 143' TERM INT
    "$busybox" mkdir -p "$marker" && echo "empty $POD_NAME" >"$marker/state" || exit
    "$busybox" httpd -f -p "$gate_port" -h "$marker" &
    listener=$!

    if ! has_log; then
      until may_start; do
        "$busybox" sleep 1 &
        wait $!
      done
      "$busybox" rm -f "$marker/start"
      if [ -n "$data$is_fixed" ]; then say 'starting the server: join'; else say 'starting the server: bootstrap'; fi
      # The default is "new".
      [ -z "$data" ] || [ -n "$is_fixed" ] || set -- "$@" --initial-cluster-state=existing
    fi
    {
      until get "$ready" >/dev/null; do "$busybox" sleep 1; done
      "$busybox" rm -r "$marker"
      kill "$listener"
      say 'this member has joined'
    } &
    exec "$@"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-backup-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
data:
  agent.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The agent runs beside a server whose backup needs its files. Its port serves no data: a signed request starts one of the
    # functions agent_NAME of system.sh, and the same request again returns the result.
    agent_port=24681

    # Runs once a minute.
    tick() { :; }

    # bounded MEBIBYTES COMMAND...: in the agent, the command gets the container's memory less this much. It then fails by itself, where
    # an OOM kill could end the whole container, and so make the server's pod unready.
    bounded() (
      if [ -n "${agent_memory-}" ]; then
        # shellcheck disable=SC3045
        ulimit -d $(((agent_memory > 2 * $1 ? agent_memory - $1 : agent_memory / 2) * 1024))
      fi
      shift
      exec "$@"
    )

    # check_memory LOG: fails if a bounded command has reached its limit.
    check_memory() {
      [ -z "${agent_memory-}" ] || ! grep -qE 'out of memory|cannot allocate memory|unable to (re)?allocate' "$1" ||
        fail "the backup needs more than the agent's ${agent_memory}Mi: raise that with .helperResources(\"backup-agent\", cpu, memory)"
    }

    sign() { printf '%s %s' "$(cat "$agent_key_file")" "$1" | sha256sum | cut -c1-64; }

    # The kubelet updates each pod's settings at its own time. An agent with the old ones would write to the old location, and the Job
    # would list that backup in the new one. So the ID of a request ends with this digest of the Job's location.
    location_digest() (store_settings && echo "$endpoint $root$bucket/$path" | sha256sum | cut -c1-12)

    # ask HOST NAME [ARGUMENT]: prints the output of agent_NAME. It polls, because proxies close idle connections.
    ask() {
      local request answer failures=0 refusals=0
      request=$(cat /proc/sys/kernel/random/uuid)
      [ "${used-}" != store ] || request=$request--$(location_digest)
      request=$request.$2.${3-}
      while :; do
        if answer=$(timeout 20 wget -q -Y off -O - "http://$1:$agent_port/cgi-bin/agent?$(sign "$request").$request" 2>&1); then
          failures=0
          case $answer in
            done*) echo "$answer" | sed 1d && return ;;
            running*) note_progress "$1" "${answer#running}" ;;
            elsewhere)
              refusals=$((refusals + 1))
              [ "$refusals" != 1 ] || say "waiting for ${1%%.*} to get this Job's location"
              [ "$refusals" -lt 600 ] || fail "${1%%.*} does not back up to $location: apply all manifests, and back up again"
              ;;
            *) fail "${1%%.*}: $(echo "$answer" | tail -n 1 | sed 's/^error: //')" ;;
          esac
        else
          failures=$((failures + 1))
          [ "$failures" -lt 3 ] || fail "the backup agent of ${1%%.*} does not answer: $answer"
        fi
        sleep 1
      done
    }

    command_agent() {
      rm -rf "$tmp/requests"
      mkdir -p "$tmp/requests" "$tmp/www/cgi-bin"
      printf '#!%s sh\nexec %s sh %s request\n' "$busybox" "$busybox" "$0" >"$tmp/www/cgi-bin/agent"
      chmod +x "$tmp/www/cgi-bin/agent"
      # The pod is not ready while this container is down, so nothing may end it.
      set +e
      while :; do
        httpd -f -p "$agent_port" -h "$tmp/www"
        sleep 5
      done &
      while sleep 60; do
        "$busybox" sh "$0" tick &
        find "$tmp/requests" -maxdepth 1 -name '*.status' -mmin +60 | while read -r old; do rm -f "${old%.status}".*; done
      done
    }

    command_tick() {
      agent_memory=$(memory_limit)
      tick
    }

    command_request() {
      local request="${QUERY_STRING#*.}" result
      printf 'Content-Type: text/plain\r\n\r\n'
      if [ "${QUERY_STRING%%.*}" != "$(sign "$request")" ] || ! echo "$request" | grep -qxE '[0-9a-f-]+\.[a-z_]+\.[A-Za-z0-9-]*'; then
        printf 'failed\nthe request has a wrong signature: the pods have different passphrases\n'
        return
      fi
      result=$tmp/requests/${request%%.*}
      if [ ! -e "$result.out" ]; then
        case ${request%%.*} in
          *--"$(location_digest)") ;;
          *--*) echo elsewhere && return ;;
        esac
        request=${request#*.}
        : >"$result.out"
        # shellcheck disable=SC2016
        setsid "$busybox" sh -c '"$0" sh "$1" run "$2" "$3" >"$4.out" 2>"$4.err"; echo $? >"$4.new"; mv "$4.new" "$4.status"' \
          "$busybox" "$0" "${request%%.*}" "${request#*.}" "$result" >/dev/null 2>&1 </dev/null &
        sleep 1
      fi
      if [ ! -e "$result.status" ]; then
        echo "running $(read_by_tools)"
      elif [ "$(cat "$result.status")" = 0 ]; then
        echo 'done'
        cat "$result.out"
      else
        echo failed
        tail -n 1 "$result.err"
      fi
    }

    command_run() {
      agent_memory=$(memory_limit)
      "agent_$1" "$2"
    }
  backup.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154,SC3040
    # backup.sh COMMAND: backs up, tests, lists or restores one stack. It runs in the system's image, with copies of BusyBox and restic.
    #
    # system.sh replaces the functions below that its system needs. Each backup has a directory of files, which "take" fills and
    # "unpack" reads, and a ref, which names the data that is stored elsewhere.
    set -eu -o pipefail
    here=${0%/*} busybox=/opt/statefulstack/backup/shell/busybox tmp=/opt/statefulstack/backup/tmp only_joins=/opt/statefulstack/backup/tmp/only-joins
    # Where the data volume is mounted, or the restore test's scratch volume.
    volume=$tmp
    if [ ! -e "$tmp/bin/installed" ]; then
      "$busybox" mkdir -p "$tmp/bin"
      "$busybox" --install -s "$tmp/bin"
      : >"$tmp/bin/installed"
    fi
    export IMAGE_PATH="${IMAGE_PATH:-$PATH}" TMPDIR="$tmp"
    PATH=$tmp/bin:/opt/statefulstack/backup/restic:$IMAGE_PATH

    say() { echo "$*" >&2; }
    now() { date -u +%Y-%m-%dT%H:%M:%SZ; }
    bytes_of() { stat -c %s "$1"; }

    # doctor shows the last line of a failed container. A URL in a tool's message may have the signature of Azure's SAS token.
    fail() {
      say "error: $(echo "$*" | tr '\n' ' ' | sed 's/sig=[^&" ]*/sig=.../g' | cut -c1-900)"
      exit 1
    }

    # For what no retry repairs. apply stops waiting for a Job that keeps exiting with this code.
    misconfigured() { (fail "$@") || exit 78; }

    # Prints the container's memory limit in MiB; nothing if it has none.
    memory_limit() {
      { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } |
        awk '/^[0-9]+$/ && length($1) < 15 && !found++ { print int($1 / 1048576) }'
    }

    # account_in FILE: prints the UID of the ServiceAccount that a token is for.
    account_in() {
      local claims
      claims=$(cut -d. -f2 "$1" | tr _- /+)
      while [ $((${#claims} % 4)) != 0 ]; do claims=$claims=; done
      echo "$claims" | base64 -d | sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([0-9a-f-]*\)".*/\1/p'
    }

    # native COMMAND...: for the image's scripts, which expect its tools instead of BusyBox's.
    native() { env PATH="$IMAGE_PATH" "$@"; }

    # await WHAT COMMAND...: repeats the command for half an hour.
    await() {
      local what="$1" end=$(($(date +%s) + 1800)) said=''
      shift
      until "$@" >"$tmp/await.$$" 2>&1; do
        [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting for $what: $(tail -n 1 "$tmp/await.$$")"
        [ -n "$said" ] || say "waiting for $what"
        said=yes
        sleep 3
      done
      rm -f "$tmp/await.$$"
    }

    # start_server COMMAND...: runs a server on restored data, in the background.
    start_server() {
      env PATH="$IMAGE_PATH" "$@" >"$staging/server.log" 2>&1 &
      server=$!
    }

    # await_server COMMAND...: until it succeeds. A large recovery takes hours, so only the server's exit ends the wait.
    await_server() {
      until "$@" >/dev/null 2>&1; do
        kill -0 "$server" 2>/dev/null ||
          fail "the server does not start on the restored data: $(server_errors <"$staging/server.log")"
        sleep 1
      done
    }

    stop_server() {
      kill -KILL "$server"
      wait "$server" 2>/dev/null || true
    }

    # ---- what a system replaces

    server_errors() { tail -n 5; }
    # Succeeds when the servers can be backed up.
    is_ready() { :; }
    # Fails unless the system can use the pod's workload identity.
    check_identity() { :; }
    # Clusters of the same name in different Kubernetes clusters must not expire each other's backups. The CA bundle outlives a
    # namespace, and the ServiceAccount outlives a change of that bundle, which on OpenShift also has the ingress certificate.
    current_history() {
      local known=''
      [ -z "$account" ] || known=$(tags_of "backup,account=$account" | sed -n '$s/.*history=\([^,]*\).*/\1/p') || exit
      if [ -n "$known" ]; then echo "$known"; else printf %s "${KUBERNETES_CA-}" | sha256sum | cut -c1-8; fi
    }
    # Fails if the image cannot read the chosen backup.
    check_version() { :; }
    # take DIRECTORY: sets $size, and perhaps $ref. It may set $more_tags, with a comma before each.
    take() { :; }
    # unpack DIRECTORY TARGET: turns the chosen backup into a member's data.
    unpack() { :; }
    # check TARGET: fails unless a server can use the data.
    check() { :; }
    test_backup() {
      unpack "$staging/backup" "$staging/data"
      check "$staging/data"
    }
    has_data() { [ -e "$data" ]; }
    install_data() { mv -T "$1" "$data"; }
    # Prints the refs of the current history that have data, and deletes that of some.
    stored_refs() { tags_of "history=$history" | tr ',' '\n' | sed -n 's/^ref=//p' | sort -u; }
    discard() { for unused_ref; do forget "history=$history,ref=$unused_ref"; done; }
    after_expiry() { :; }
    # These get the lines of backups_of. They choose the backup for a restore to the end, print the refs that must not expire, and add
    # to the list.
    choose_base() { :; }
    verified_refs() { :; }
    list_details() { :; }

    # state_of HOST: prints "empty", "data" or nothing. $server_port is open while a server runs, also without a quorum.
    state_of() {
      if printf 'GET /state HTTP/1.0\r\n\r\n' | timeout 3 nc "$1" 24680 | grep -E "^empty ${1%%.*}( |\$)" >/dev/null; then
        echo empty
      elif nc -z -w 3 "$1" "$server_port"; then
        echo data
      fi
    }

    a_peer_has_data() {
      local host
      for host in $members; do
        [ "${host%%.*}" = "$POD_NAME" ] || [ "$(state_of "$host" 2>/dev/null)" != data ] || return 0
      done
      return 1
    }

    # The data appears in one rename, so a killed restore starts over.
    restore_member() {
      # The kubelet updates the settings of a pod, but not its mounts.
      (source_settings && [ -e "$passphrase_file" ]) ||
        fail "this pod is older than .$restore_option: delete all pods of the stack, and the new ones restore the backup"
      restores_here || { join_only && return; }
      open_source
      unpack "$staging/backup" "$staging/data"
      sync
      install_data "$staging/data"
      say "the backup of $time is restored"
    }

    # The first member restores when all others have answered that they are empty, and they replicate from it. Until then, their
    # bootstrap gates keep them from starting.
    restores_here() {
      local first="${members%% *}" host unknown said=''
      [ "${first%%.*}" = "$POD_NAME" ] || return 1
      while :; do
        unknown=''
        for host in ${members#"$first"}; do
          case $(state_of "$host" 2>/dev/null) in
            data) return 1 ;;
            empty) ;;
            *) unknown="$unknown ${host%%.*}" ;;
          esac
        done
        [ -n "$unknown" ] || return 0
        [ "$unknown" = "$said" ] || say "waiting for$unknown to answer whether they have data"
        said=$unknown
        sleep 2
      done
    }

    # ---- commands

    command_backup() {
      use store
      create_or_await_catalog
      await 'the servers' is_ready
      history=$(current_history)
      local existing=''
      [ "${1-}" != first ] || existing=$(backups_of "$history")
      if [ -n "$existing" ]; then
        say 'the cluster already has a backup'
        return
      fi
      ref=$(date -u +%Y%m%d-%H%M%S)
      local files="${dump:-$tmp}/backup-$ref"
      mkdir "$files"
      more_tags=''
      take "$files"
      echo "$ref $size $more_tags" | grep -qxE '[0-9FD_-]+ [0-9]+ (,.*)?' || fail "the servers have not reported the backup's name and size"
      echo "$ref" >"$files/ref"
      # The time is rounded up, so that a backup never has data from after its time.
      sleep 1
      time=$(now)
      local tags="backup,format=$format,system=$system,time=$time,history=$history,ref=$ref,size=$size,version=$version"
      # apply names its Job so, and Kubernetes may cut the name.
      if hostname | grep -E -e '-before-c[hange-]*[a-z0-9]{5}$' >/dev/null; then tags=$tags,until=$(end_of_hold); fi
      hold_older_version
      upload "$files" "$system" "$tags${account:+,account=$account}$more_tags"
      rm -r "$files"
      say "the backup of $time is complete: $size bytes"
    }

    # fetch_backup [FILE]: leaves the chosen backup's files, or only one, in $staging/backup.
    # shellcheck disable=SC2120
    fetch_backup() {
      staging=$volume/restoring
      rm -rf "$staging"
      mkdir -p "$staging"
      download "backup,history=$history,ref=$ref" "$staging/backup" "$@"
    }

    choose_source() {
      local all
      use source
      open_catalog
      choose "$wanted_time" "$wanted_history"
      if [ -z "$wanted_time" ]; then
        all=$(backups_of "$history")
        choose_base "$all"
      fi
      check_version
    }

    # shellcheck disable=SC2120
    open_source() {
      choose_source
      say "restoring the backup of $time from $location"
      [ "${last_test%@*}" != failed ] || say "warning: this backup failed its restore test at ${last_test#*@}"
      fetch_backup "$@"
    }

    command_test() {
      use store
      open_catalog
      await 'the servers' is_ready
      history=$(current_history)
      choose '' "$history"
      check_version
      say "testing the backup of $time"
      # Not "if": the shell would ignore errors in all functions below it.
      set +e
      (
        set -e
        fetch_backup
        test_backup
      ) 2>&1 | tee "$tmp/test.log" >&2
      local status=$?
      set -e
      rm -rf "$volume/restoring"
      if [ "$status" != 0 ]; then
        mark "$ref" "test=failed@$(now)"
        fail "the backup of $time failed its restore test: $(tail -n 1 "$tmp/test.log" | sed 's/^error: //')"
      fi
      mark "$ref" "test=passed@$(now)"
      say "the backup of $time passed its restore test"
      expire
    }

    list_catalog() {
      local all=''
      echo "location $location $restore_option"
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -n "$all" ] || return 0
      echo "$all" | sed 's/^/backup /'
      list_details "$all"
    }

    command_list() {
      use store
      open_catalog optional
      list_catalog
    }

    # Lists the source of the restore, and names the backup that it would start from. It changes nothing.
    command_preview() {
      choose_source
      echo "chosen $time $history"
      list_catalog
    }

    # The others may lose their data before this member has copied it. The file then keeps its bootstrap gate from starting a new cluster.
    join_only() {
      : >"$only_joins"
      say 'this member gets its data from the others: nothing is restored'
    }

    # Fails unless the store is known to have no backup of this stack. The kubelet repeats the check, with the current settings.
    check_no_backups() {
      local all=''
      say 'this volume is empty, and no other member answers with data: looking for backups'
      (store_settings && [ -e "$passphrase_file" ] && [ -e "${key_file:-/}" ] && [ -e "$ca_file" ] ||
        fail "the Secret $secret or the store's CA lacks a key: run statefulstack requirements") || exit
      use store
      open_catalog optional
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -z "$all" ] || fail "this stack would start empty, but $location has its backups, up to $(echo "$all" | sed -n '$s/ .*//p')." \
        "If a member with data is down, start it. Otherwise, add the .$restore_option call that statefulstack backups prints," \
        'or .startsEmpty() to start without that data'
    }

    # Runs before each start of a member. One that has data never asks the store.
    command_restore() {
      rm -f "$only_joins"
      if has_data; then
        say 'this member has data: nothing is restored'
      elif [ -n "$has_source" ]; then
        restore_member
      elif [ -n "$starts_empty" ]; then
        say 'this stack may start empty'
      elif a_peer_has_data; then
        join_only
      else
        check_no_backups
      fi
      rm -rf "$volume/restoring"
    }

    . "$here/catalog.sh"
    . "$here/expiry.sh"
    . "$here/progress.sh"
    . "$here/agent.sh"
    . "$here/settings.sh"
    . "$here/system.sh"
    account=''
    [ ! -e /etc/statefulstack/account/token ] || account=$(account_in /etc/statefulstack/account/token)
    # The first process of a container gets no signal that it does not handle, and a shell handles none while a command runs.
    trap 'exit 143' TERM INT
    case $1 in backup | test) report_progress & ;; esac
    name=command_$1
    shift
    "$name" "$@" &
    wait $!
  catalog.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
    # Exit codes: restic/restic doc/075_scripting.rst.
    format=1

    # use store|source: selects where this stack backs up to, or what it restores from. The file of each kind of store defines:
    #   connect_restic      sets $repositories, the URL that has restic's repositories, and exports the credentials
    #   connect_pgbackrest  exports pgBackRest's options for this kind
    #   check_bucket        fails if "init" could create a missing bucket
    #   $no_bucket_error and $denied_error, which match restic's messages, $no_bucket_fix, and optionally $identity_hint
    use() {
      "$1_settings"
      used=$1 location=$root$bucket/$path identity_hint=''
      . "$here/$kind.sh"
      [ -n "$key_file" ] || check_identity
      connect_restic
      export RESTIC_REPOSITORY="$repositories/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
    }

    # A cache could outgrow its volume, and the kubelet would then evict the server.
    # restic starts a worker with its own buffers for each core of the Kubernetes node.
    catalog() { bounded 0 env GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

    # A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
    locked() {
      local status
      while :; do
        status=0
        catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
        [ "$status" = 11 ] || break
        say 'waiting for the lock of the catalog'
        catalog unlock 2>"$tmp/restic.$$" || fail "cannot unlock $location: $(tail -n 1 "$tmp/restic.$$")"
      done
      [ "$status" = 0 ] || check_memory "$tmp/restic.$$"
      [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
    }

    # explain MESSAGE: fails with the cause of restic's error.
    explain() {
      if echo "$1" | grep -E "$no_bucket_error" >/dev/null; then
        misconfigured "$no_bucket_fix"
      elif echo "$1" | grep -F x509: >/dev/null; then
        misconfigured "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$1" | head -n 1)"
      elif echo "$1" | grep -E "$denied_error" >/dev/null; then
        [ -n "$key_file" ] || misconfigured "$endpoint denies access to $location: check the permissions of the workload identity$identity_hint"
        misconfigured "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
      fi
      fail "cannot reach $location at $endpoint: $(echo "${1:-no answer in 45 seconds}" | head -n 1)"
    }

    # open_catalog [create|optional]
    open_catalog() {
      local status=0 said
      has_catalog=yes
      # Without a region, restic asks S3 for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
      said=$(env -u AWS_DEFAULT_REGION GOMAXPROCS=2 timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status in
        0) ;;
        10)
          ! echo "$said" | grep -E "$no_bucket_error" >/dev/null || explain "$said"
          check_bucket
          case ${1-} in
            create) said=$(catalog init 2>&1) || explain "$said" ;;
            optional) has_catalog='' ;;
            *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
          esac
          ;;
        12) misconfigured "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
        *) explain "$said" ;;
      esac
    }

    # Opens the stack's catalog for a backup. "restic init" takes no lock, and two at once can leave a repository that never opens. So
    # only the first backup's Job creates the catalog, and the other Jobs wait for it. Each change of the store has its own such Job,
    # but all of them read this ConfigMap.
    create_or_await_catalog() {
      if [ -n "${CREATES_CATALOG-}" ]; then
        [ "$CREATES_CATALOG" = "$store_digest" ] || fail 'this Job is for other settings of the store: apply all manifests'
        open_catalog create
        return
      fi
      local end=$(($(date +%s) + 600)) is_waiting=''
      while open_catalog optional; [ -z "$has_catalog" ]; do
        [ "$(date +%s)" -lt "$end" ] ||
          fail "$location has no catalog, which only the stack's first-backup Job creates: delete that Job, and apply the manifests again"
        [ -n "$is_waiting" ] || say 'waiting for the first-backup Job to create the catalog'
        is_waiting=yes
        sleep 5
      done
    }

    # upload DIRECTORY HOST TAGS. restic compares with the last snapshot of the same host.
    upload() { (cd "$1" && locked backup --host "$2" --group-by host --ignore-ctime --tag "$3" .); }

    # download TAGS DIRECTORY [FILE]. restic verifies the checksum of all that it reads.
    download() {
      catalog --no-lock restore latest --tag "$1" --target "$2" --exclude-xattr '*' ${3:+--include "/$3"} >/dev/null 2>"$tmp/restic.$$" ||
        fail "cannot read the backup from $location: $(head -n 2 "$tmp/restic.$$")"
    }

    forget() { locked forget --tag "$1" --unsafe-allow-remove-all >/dev/null; }

    # tags_of TAGS: a line for each snapshot that has them, with all its tags.
    tags_of() {
      local json
      json=$(catalog --no-lock snapshots --json --tag "$1" 2>"$tmp/snapshots.$$") || fail "cannot list $location: $(tail -n 1 "$tmp/snapshots.$$")"
      # restic only warns about a snapshot that it cannot read, and its data would then look unused.
      ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >"$tmp/unread.$$" ||
        fail "a backup in $location cannot be read, so run restic check: $(head -n 1 "$tmp/unread.$$")"
      echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
    }

    # backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN DAMAGE SAMPLE, the oldest first. An
    # empty history means all.
    backups_of() {
      tags_of "backup${1:+,history=$1}" | awk -F, '{
          split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
          tag["damage"] = "-"; tag["sample"] = "-"
          for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
          if (!seen[tag["history"], tag["ref"]]++)
            print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
              tag["until"], tag["version"], tag["origin"], tag["damage"], tag["sample"]
        }' | sort
    }

    # mark REF KEY=VALUE: replaces a tag of a backup.
    mark() {
      local filter="backup,history=$history,ref=$1" others
      others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
      locked tag --tag "$filter" --set "$others$2" >/dev/null
    }

    # choose TIME HISTORY: sets $time, $history, $ref, $last_test and $its_format to the newest backup up to that time. Both may be empty.
    choose() {
      local all chosen rivals its_system limit="${1:-9999}"
      # A later backup would change the choice, and members could restore different ones.
      [ -z "$1" ] || [ "$(printf '%s\n' "$1" "$(now)" | sort | sed -n 1p)" = "$1" ] || fail "$1 is in the future; the time is in UTC"
      all=$(backups_of "$2")
      [ -n "$all" ] || fail "there is no backup${2:+ of the history $2} in $location: run statefulstack backups"
      chosen=$(echo "$all" | awk -v limit="$limit" '$1 "" <= limit ""' | tail -n 1)
      [ -n "$chosen" ] || fail "$location has no backup from before $1; the oldest is of ${all%% *}"
      read -r time history ref _ last_test _ its_system its_format _ <<END
    $chosen
    END
      [ "$its_system" = "$system" ] || fail "$location has backups of $its_system, and this is $system"
      [ "$its_format" -le "$format" ] || fail "the backup of $time has the format $its_format: upgrade statefulstack"
      # Two clusters wrote here in the same period.
      rivals=$(echo "$all" | awk -v limit="$limit" -v own="$history" '
        { if (!($2 in first)) first[$2] = $1; last[$2] = $1 }
        END { for (name in first) if (name "" != own "" && first[name] "" <= limit "" && last[name] > first[own]) printf " %s", name }')
      [ -z "$rivals" ] || fail "several clusters have backups of that time in $location: add .history(name) with one of $history$rivals"
    }
  expiry.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Which backups stay, and the deletion of the others.

    days_from_now() { date -u -d "@$(($(date +%s) + $1 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

    # A backup from before a risky change does not expire until then.
    end_of_hold() { days_from_now 14; }

    # Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
    hold_older_version() {
      local last
      last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
      [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
    }

    # Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
    # that a cluster which lost its data cannot push out the backups that have it. A time within $keep_days needs the backup before it.
    expire() {
      local all action old verified
      all=$(backups_of "$history")
      verified=$(verified_refs "$all" | xargs)
      echo "$all" | awk -v keep="$keep" -v since="$(days_from_now "-$keep_days")" -v tested="$time" -v now="$(now)" -v verified=" $verified " '
        { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = ($9 != "-" && $9 > now) || index(verified, " " $3 " ") }
        END {
          for (i = 1; i <= NR - keep; i++) {
            if (time[i] >= tested || kept[i] != "no" || time[i + 1] > since) continue
            if (size[i + 1] * 2 < size[i] + 0) print "keep", ref[i], time[i]
            else if (!held[i]) print "expire", ref[i], time[i]
          }
        }' >"$tmp/expiry"
      while read -r action old at; do
        if [ "$action" = keep ]; then
          say "the data has halved after the backup of $at, which therefore never expires"
          mark "$old" kept=yes
        else
          say "the backup of $at expires"
          forget "backup,history=$history,ref=$old"
        fi </dev/null
      done <"$tmp/expiry"
      delete_unused
    }

    # This also removes what unfinished backups have left. The ref BASE_NAME is a differential backup, which needs the data of BASE.
    delete_unused() {
      local needed unused
      needed=$(backups_of "$history" | cut -d' ' -f3 | sed 'p; s/_.*//')
      echo "$needed" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
      unused=$(stored_refs)
      unused=$(echo "$unused" | awk -v tested="$ref" '$1 "" < tested ""' | { grep -vxF "$needed" || true; } | sort -r)
      # shellcheck disable=SC2086
      [ -z "$unused" ] || discard $unused
      after_expiry
      locked prune >/dev/null
    }
  progress.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A Job logs how much it has copied. The commands show the last such line, and wait for as long as it changes.

    sum() { awk '{ total += $1 } END { printf "%.0f\n", total }'; }

    # Prints the bytes that the running restic and pgBackRest processes of this container have read.
    read_by_tools() {
      local pid
      for pid in $(pidof restic pgbackrest); do sed -n 's/^rchar: //p' "/proc/$pid/io" 2>/dev/null || true; done | sum
    }

    # note_progress NAME BYTES: for what a member copies.
    note_progress() { echo "$2" >"$tmp/copied.new.$1" && mv "$tmp/copied.new.$1" "$tmp/copied-$1"; }

    report_progress() {
      local copied dumped line said=''
      set +e
      while sleep 5 && kill -0 $$ 2>/dev/null; do
        copied=$(($({ read_by_tools && cat "$tmp"/copied-* 2>/dev/null; } | sum) >> 20))
        dumped=$(($(du -sk "${dump:-$tmp}"/backup-* 2>/dev/null | sum) >> 10))
        if [ "$copied" -gt 0 ]; then line="$copied MiB copied"; elif [ "$dumped" -gt 0 ]; then line="$dumped MiB dumped"; else continue; fi
        [ "$line" = "$said" ] || say "progress: $line"
        said=$line
      done
    }
  s3.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Amazon S3, and the stores that have its API. catalog.sh describes what a store defines.
    no_bucket_error='bucket does not exist' denied_error='Access Denied|[Aa]ccess [Kk]ey|signature'
    no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"

    is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

    connect_restic() {
      repositories=s3:$endpoint/$bucket/$path
      export AWS_DEFAULT_REGION="$region"
      if [ -n "$key_file" ]; then
        AWS_ACCESS_KEY_ID=$(cat "$key_file")
        AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
        export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
      else
        unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
        # Without one, the clients would take the role of the Kubernetes node.
        [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}" ] ||
          fail 'the pod has no workload identity: bind a role to the ServiceAccount of .serviceAccount(name), and restart the pod'
        # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
        ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
      fi
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
      export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style"
      if [ -n "$key_file" ]; then
        export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
      elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
        export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
        # The option is new in 2.59.
        if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
          export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
          [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
        fi
      else
        export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
      fi
    }

    # restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
    # signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
    check_bucket() {
      local status=0 said url="$endpoint/$bucket"
      is_amazon || return 0
      [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
      said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status:$said in
        10:*) misconfigured "$no_bucket_fix" ;;
        *'HTTP response (4'*) ;;
        *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
      esac
    }
  system.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A backup is one member's snapshot. Every member restores it. Source: etcd-io/website op-guide/recovery.
    volume=/var/lib/etcd data=/var/lib/etcd/data
    scheme=http peer_scheme=http peer_port=2380 server_port=2380
    export ETCDCTL_ENDPOINTS ETCDCTL_DIAL_TIMEOUT=10s ETCDCTL_COMMAND_TIMEOUT=10s
    ETCDCTL_ENDPOINTS=$(for host in $members; do [ "${host%%.*}" = "${POD_NAME-}" ] || echo "$scheme://$host:2379"; done | tr '\n' ',')
    ETCDCTL_ENDPOINTS=${ETCDCTL_ENDPOINTS%,}

    # A linearizable read proves that the member has all committed writes.
    is_current() { ETCDCTL_ENDPOINTS=$1 etcdctl get statefulstack --count-only --write-out=fields; }
    is_ready() { is_current "$ETCDCTL_ENDPOINTS"; }

    take() {
      local host
      for host in $members; do
        if is_current "$scheme://$host:2379" >/dev/null 2>&1; then
          ETCDCTL_ENDPOINTS=$scheme://$host:2379 env -u ETCDCTL_COMMAND_TIMEOUT etcdctl snapshot save "$1/etcd.db" >"$tmp/log" 2>&1 ||
            fail "etcdctl snapshot save failed: $(tail -n 1 "$tmp/log")"
          size=$(bytes_of "$1/etcd.db")
          # The snapshot has the users, and only this password can change them.
          [ -z "${ETCDCTL_PASSWORD-}" ] || printf %s "$ETCDCTL_PASSWORD" >"$1/root-password"
          return
        fi
      done
      fail 'no member of etcd has a quorum'
    }

    # Members that restored different backups get different tokens, and so cannot form a cluster. The higher revision makes clients
    # drop their caches. "snapshot restore" verifies the checksum; "snapshot status" does not.
    restore_as() {
      etcdutl snapshot restore "$1/etcd.db" --data-dir="$2" --name="$3" --initial-advertise-peer-urls="$4" --initial-cluster="$5" \
        --initial-cluster-token="restored-$history-$ref" --bump-revision=1000000000 --mark-compacted >"$tmp/log" 2>&1 ||
        fail "etcdutl snapshot restore failed: $(grep -m 1 '^Error' "$tmp/log" || tail -n 1 "$tmp/log")"
    }

    unpack() {
      local host cluster='' own=''
      for host in $members; do
        cluster=$cluster${host%%.*}=$peer_scheme://$host:$peer_port,
        [ "${host%%.*}" != "$POD_NAME" ] || own=$peer_scheme://$host:$peer_port
      done
      restore_as "$1" "$2" "$POD_NAME" "$own" "${cluster%,}"
    }

    test_backup() {
      local peer=http://127.0.0.1:2380 client=http://127.0.0.1:2379
      restore_as "$staging/backup" "$staging/data" test "$peer" "test=$peer"
      start_server etcd --name=test --data-dir="$staging/data" --listen-peer-urls="$peer" --initial-advertise-peer-urls="$peer" \
        --listen-client-urls="$client" --advertise-client-urls="$client" --quota-backend-bytes=-1
      await_server wget -q -Y off -O /dev/null "$client/health?exclude=NOSPACE"
      stop_server
    }

    anonymous() { env -u ETCDCTL_USER -u ETCDCTL_PASSWORD "$@"; }

    # is_waiting HOST: succeeds if that member is reachable, and has not started or waits for its first quorum. It then refuses
    # connections, or accepts them and stays silent. An error of DNS, TLS or the network says nothing about it.
    is_waiting() {
      local said
      if ! said=$(nc -vvz -w 5 "$1" 2379 2>&1); then
        case $said in *'Connection refused'*) return 0 ;; *) return 1 ;; esac
      fi
      ! said=$(ETCDCTL_ENDPOINTS=$scheme://$1:2379 anonymous etcdctl endpoint status 2>&1) || return 1
      case $said in
        *'connection error'*) return 1 ;;
        *'deadline exceeded'*) ;;
        *) return 1 ;;
      esac
    }

    # Prints the other members that may serve clients.
    may_serve() {
      local host
      for host in $members; do
        [ "${host%%.*}" = "$POD_NAME" ] || is_waiting "$host" || printf ' %s' "${host%%.*}"
      done
    }

    # A restored member has its name in the member list from the start, and a client URL once it has run. So a member with that URL
    # has lost its volume, and one without a name was added later.
    restores_here() {
      local list unknown serializable=''
      [ -n "$ETCDCTL_ENDPOINTS" ] || return 0
      ! etcdctl member list --help 2>&1 | grep -e --consistency >/dev/null || serializable=--consistency=s
      until list=$(anonymous etcdctl member list $serializable 2>&1); do
        case $list in
          *'user name is empty'* | *'permission denied'*) ;;
          *)
            unknown=$(may_serve)
            [ -n "$unknown" ] || return 0
            say "waiting for$unknown to answer whether the cluster runs"
            sleep 2
            continue
            ;;
        esac
        list=$(etcdctl member list $serializable 2>&1) && break
        case $list in
          # The restore Job has not replaced the backup's password yet.
          *'authentication failed'* | *'user name is empty'*) return 0 ;;
        esac
        say 'waiting for the running members to have a quorum'
        sleep 5
      done
      echo "$list" | grep -E ", $POD_NAME, [^,]*, , " >/dev/null
    }

    has_answered() {
      answer=$(is_ready 2>&1) && answer=''
      case $answer in
        '' | *'authentication failed'* | *'user name is empty'*) ;;
        *) echo "$answer" && return 1 ;;
      esac
    }

    # Gives root the password of this stack. The stack's reconcile Job then sets those of the logins.
    command_finish() {
      local new="${ETCDCTL_PASSWORD-}"
      await etcd has_answered
      if [ -n "$answer" ]; then
        volume=$tmp
        open_source root-password
        [ -e "$staging/backup/root-password" ] || fail 'the restored etcd requires a password that the backup does not have'
        ETCDCTL_USER=root ETCDCTL_PASSWORD=$(cat "$staging/backup/root-password")
        export ETCDCTL_USER ETCDCTL_PASSWORD
        if [ -n "$new" ]; then echo "$new" | etcdctl user passwd root --interactive=false; else etcdctl auth disable; fi
      fi
      say 'etcd accepts the credentials of this stack'
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: etcd-backup
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
data:
  settings.sh: |
    system='etcd'
    restore_option='restoredFrom'
    members='etcd-0.etcd-headless.production.svc.cluster.local etcd-1.etcd-headless.production.svc.cluster.local etcd-2.etcd-headless.production.svc.cluster.local'
    dump='/opt/statefulstack/backup/dump'
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='14'
    keep_days='0'
    is_differential=''
    test_seconds='14400'
    version='3.6'
    starts_empty=''
    store_digest='73b87e3ff3aa'
    store_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/etcd'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/backup-store/passphrase/passphrase'
      ca_file='/etc/statefulstack/backup-store/ca/ca.crt'
      key_file='/etc/statefulstack/backup-store/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/backup-store/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
    wanted_time='2026-12-26T07:44:13Z'
    wanted_history=''
    source_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/old'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/restore-source/passphrase/passphrase'
      ca_file='/etc/statefulstack/restore-source/ca/ca.crt'
      key_file='/etc/statefulstack/restore-source/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/restore-source/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: etcd
  annotations:
    statefulstack.dev/calls: |
      format=1
      .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
      .backup(...ca("s3-ca", "ca.crt"))
      .backup(...endpoint("https://s3.example.com"))
      .restoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys").of("production", "old"))
      .restoredFrom(...at("2026-12-26T07:44:13Z"))
      .restoredFrom(...ca("s3-ca", "ca.crt"))
      .restoredFrom(...endpoint("https://s3.example.com"))
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd-headless
spec:
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
  - name: etcd-server
    protocol: TCP
    port: 2380
    targetPort: 2380
    appProtocol: tcp
  - name: etcd-metrics
    protocol: TCP
    port: 8080
    targetPort: 8080
    appProtocol: tcp
  - name: bootstrap-gate
    protocol: TCP
    port: 24680
    targetPort: 24680
    appProtocol: tcp
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/name: etcd
  ports:
  - name: etcd-client
    protocol: TCP
    port: 2379
    targetPort: 2379
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
    app.kubernetes.io/version: v3.6.17
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production name=etcd domain=cluster.local container=etcd image=etcd volume=data backup=s3://backups/eu1/production/etcd endpoint=https://s3.example.com probe=busybox:1.37.0-musl
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: etcd
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-gate-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: gate-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 1Gi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: restore
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - restore
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: GOMEMLIMIT
          value: 768MiB
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 336Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: gate-shell
          readOnly: true
          mountPath: /opt/statefulstack/gate
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: etcd
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/gate/busybox
        - sh
        - /etc/statefulstack/gate/gate.sh
        - /usr/local/bin/etcd
        args:
        - --name=$(POD_NAME)
        - --data-dir=/var/lib/etcd/data
        - --listen-peer-urls=http://0.0.0.0:2380
        - --listen-client-urls=http://0.0.0.0:2379
        - --initial-advertise-peer-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2380
        - --advertise-client-urls=http://$(POD_NAME).etcd-headless.production.svc.cluster.local:2379
        - --initial-cluster=etcd-0=http://etcd-0.etcd-headless.production.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd-headless.production.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd-headless.production.svc.cluster.local:2380
        - --initial-cluster-token=production-etcd
        - --listen-metrics-urls=http://0.0.0.0:8080
        - --quota-backend-bytes=5368709120
        - --auto-compaction-mode=periodic
        - --auto-compaction-retention=1h
        - --feature-gates=CompactHashCheck=true
        - --snapshot-count=1024
        - --snapshot-catchup-entries=1024
        ports:
        - name: etcd-client
          protocol: TCP
          containerPort: 2379
        - name: etcd-server
          protocol: TCP
          containerPort: 2380
        - name: etcd-metrics
          protocol: TCP
          containerPort: 8080
        - name: bootstrap-gate
          protocol: TCP
          containerPort: 24680
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: GOMEMLIMIT
          value: 768MiB
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            ephemeral-storage: 336Mi
            memory: 1Gi
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: gate-shell
          readOnly: true
          mountPath: /opt/statefulstack/gate
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: bootstrap-gate
          readOnly: true
          mountPath: /etc/statefulstack/gate
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: etcd-metrics
            path: /livez
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 3
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 8640
          httpGet:
            port: etcd-metrics
            path: /readyz
          periodSeconds: 10
          timeoutSeconds: 5
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: gate-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: bootstrap-gate
        configMap:
          name: etcd-gate
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: etcd-backup-e3b0c44298
          - configMap:
              name: etcd-backup-programs
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: restore-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: restore-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: restore-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
                  app.kubernetes.io/name: etcd
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: etcd
                  app.kubernetes.io/name: etcd
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: etcd
            app.kubernetes.io/name: etcd
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: etcd-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: etcd-restore-7d9a785f
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=restore image=etcd backup=s3://backups/eu1/production/etcd endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/name: etcd-restore
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: restore
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - finish
        env:
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 328Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: etcd-backup-e3b0c44298
          - configMap:
              name: etcd-backup-programs
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: restore-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: restore-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: restore-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: Job
metadata:
  name: etcd-first-backup-42d545a7
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=first-backup image=etcd backup=s3://backups/eu1/production/etcd endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: etcd
        app.kubernetes.io/name: etcd-first-backup
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: first-backup
        image: quay.io/coreos/etcd:v3.6.17
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - backup
        - first
        env:
        - name: KUBERNETES_CA
          valueFrom:
            configMapKeyRef:
              name: kube-root-ca.crt
              key: ca.crt
              optional: true
        - name: CREATES_CATALOG
          value: "73b87e3ff3aa"
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 5704Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: dump
          mountPath: /opt/statefulstack/backup/dump
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: account
          readOnly: true
          mountPath: /etc/statefulstack/account
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: dump
        emptyDir:
          sizeLimit: 5376Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: etcd-backup-e3b0c44298
          - configMap:
              name: etcd-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: account
        projected:
          sources:
          - serviceAccountToken:
              audience: statefulstack-backup-history
              path: token
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=backup image=etcd backup=s3://backups/eu1/production/etcd endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: etcd
            app.kubernetes.io/name: etcd-backup
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: backup
            image: quay.io/coreos/etcd:v3.6.17
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - backup
            env:
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                ephemeral-storage: 5704Mi
                memory: 512Mi
            volumeMounts:
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: dump
              mountPath: /opt/statefulstack/backup/dump
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: dump
            emptyDir:
              sizeLimit: 5376Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: etcd-backup-e3b0c44298
              - configMap:
                  name: etcd-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 14 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production domain=cluster.local container=restore-test image=etcd backup=s3://backups/eu1/production/etcd endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: etcd
            app.kubernetes.io/name: etcd-restore-test
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 1Gi
              requests:
                cpu: 100m
                memory: 1Gi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 1Gi
              requests:
                cpu: 100m
                memory: 1Gi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: restore-test
            image: quay.io/coreos/etcd:v3.6.17
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - test
            env:
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 1Gi
              requests:
                cpu: 100m
                ephemeral-storage: 328Mi
                memory: 1Gi
            volumeMounts:
            - name: data
              mountPath: /var/lib/etcd
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: etcd-backup-e3b0c44298
              - configMap:
                  name: etcd-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec:
                  resources:
                    requests:
                      storage: 10Gi
                  accessModes:
                  - ReadWriteOnce
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      ttlSecondsAfterFinished: 259200
      activeDeadlineSeconds: 82800
  schedule: 44 13 * * *
  successfulJobsHistoryLimit: 0
  timeZone: Etc/UTC
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production clients=namespace metrics=8080
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 8080
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 2380
    - protocol: TCP
      port: 24680
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-restore
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-first-backup
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-backup
  - ports:
    - protocol: TCP
      port: 2379
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: etcd
          app.kubernetes.io/name: etcd-restore-test
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: etcd
      app.kubernetes.io/name: etcd
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: etcd
  annotations:
    statefulstack.dev/description: format=1 stack=etcd system=etcd namespace=production
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - etcd-restore
      - etcd-first-backup
      - etcd-backup
      - etcd-restore-test
    matchLabels:
      app.kubernetes.io/instance: etcd
  policyTypes:
  - Ingress
