# A node cannot join Khepri or a quorum queue that has no majority without it: it would start as an empty cluster of its own.
# So it waits until a survivor has been forced to shrink them. New nodes are no members yet, and Mnesia needs no majority.
# shellcheck disable=SC2154 # The gate sets marker, holders and data.
can_join="Waits = fun(Nodes) -> lists:member('$RABBITMQ_NODENAME', Nodes) andalso
    2 * length([N || N <- Nodes, lists:member(N, [node() | nodes()])]) =< length(Nodes) end,
  Members = fun(Q) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end end,
  HasKhepri = try rabbit_khepri:is_enabled() catch error:undef -> false end,
  not HasKhepri orelse (rabbit:is_running() andalso not Waits(rabbit_khepri:locally_known_nodes()) andalso
    not lists:any(Waits, [Members(Q) || Q <- rabbit_amqqueue:list_local_quorum_queues()]))."
until [[ -e $marker/start ]]; do
  for holder in "${holders[@]}"; do
    answer=$(timeout 60 rabbitmqctl -n "${RABBITMQ_NODENAME%@*}@$holder" eval "$can_join" 2>/dev/null) &&
      [[ ${answer##*$'\n'} == true ]] && break 2
  done
  [[ ${survivors-} ]] || say "statefulstack doctor prints the recovery. This skips the wait, and can split the cluster: touch $marker/start"
  survivors=${data[*]}
  say "this volume is empty; waiting for a survivor with a majority; has data: ${survivors// /, }"
  sleep 10 &
  wait $!
done
say "joining the cluster"
