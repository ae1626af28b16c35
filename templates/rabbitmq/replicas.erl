% Sets Replicas to {Queue, Copies, Missing} for each durable queue with a replica on Node. Copies is "only" if no other node has
% one, "critical" if the others are no running majority, or "spare". Missing counts the entries that a running majority can supply.
% It reads the counters of a whole node at once, and sends no message to a queue. Source: rabbitmq/ra ra.erl, key_metrics.
Node = @{node},
Nodes = fun
  (Q, rabbit_classic_queue) -> [node(amqqueue:get_pid(Q))];
  (Q, _) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end
end,
Key = fun
  (Q, rabbit_quorum_queue) -> element(1, amqqueue:get_pid(Q));
  (Q, _) -> amqqueue:get_name(Q)
end,
Queues = [{Key(Q, Type), amqqueue:get_name(Q), All -- [Node]}
  || Q <- rabbit_amqqueue:list(), amqqueue:is_durable(Q), amqqueue:get_exclusive_owner(Q) =:= none, Type <- [amqqueue:get_type(Q)],
     lists:member(Type, [rabbit_classic_queue, rabbit_quorum_queue, rabbit_stream_queue]), All <- [Nodes(Q, Type)], lists:member(Node, All)],
% The positions of a node's running replicas. A node that is down or starting has none, but a timeout is an error.
Positions = fun(N, Keys) ->
  try
    true = lists:member(N, [node() | nodes()]),
    Names = lists:filter(fun erlang:is_atom/1, Keys),
    Metrics = erpc:call(N, lists, map, [fun ra:key_metrics/1, [{Name, N} || Name <- Names]], 15000),
    maps:from_list(
      [{Name, At} || {Name, #{state := State, last_applied := At}} <- lists:zip(Names, Metrics),
         not lists:member(State, [noproc, unknown, init, recover])] ++
      [{Name, At} || {{Role, Name}, #{offset := At}} <- maps:to_list(erpc:call(N, osiris_counters, overview, [], 15000)),
         Role =:= osiris_writer orelse Role =:= osiris_replica])
  catch error:Reason when Reason =/= {erpc, timeout} -> #{}
  end
end,
{AllKeys, _, AllOthers} = lists:unzip3(Queues),
Peers = maps:from_list([{N, Positions(N, AllKeys)} || N <- lists:usort(lists:append(AllOthers))]),
% A busy replica is always a little behind, so it gets three seconds to reach what the others had. An empty stream is at -1.
Compare = fun Again(Rows, Pauses) ->
  Own = Positions(Node, [element(1, Row) || Row <- Rows]),
  Lags = [{Row, Lag} || {K, Name, Size, Running} = Row <- Rows, Lag <- [lists:max([-2 | Running]) - maps:get(K, Own, -2)], Lag > 0,
    2 * (length(Running) + map_size(maps:with([K], Own))) > Size, element(1, rabbit_amqqueue:lookup(Name)) =:= ok],
  case Lags =:= [] orelse Pauses =:= [] of
    true -> maps:from_list([{element(1, Row), Lag} || {Row, Lag} <- Lags]);
    false -> timer:sleep(hd(Pauses)), Again([Row || {Row, _} <- Lags], tl(Pauses))
  end
end,
Targets = [{K, Name, length(Others) + 1, [At || N <- Others, {ok, At} <- [maps:find(K, maps:get(N, Peers))]]} || {K, Name, Others} <- Queues],
Missing = Compare(Targets, [300, 2700]),
Replicas = [{Name, if Size =:= 1 -> only; 2 * length(Running) > Size -> spare; true -> critical end, maps:get(K, Missing, 0)}
  || {K, Name, Size, Running} <- Targets],
