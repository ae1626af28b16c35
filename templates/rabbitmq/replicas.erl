% Sets Replicas to {Queue, Copies, Missing} for each durable queue with a replica on Node. Copies is "only" if no other node has
% one, "critical" if the others are no running majority, or "spare". Missing counts the entries that a running majority can supply.
% It reads the counters of a whole node at once, and sends no message to a queue. Source: rabbitmq/ra ra.erl, key_metrics.
Node = @{node},
@{nodes}
Queues = [{Key(Q, Type), amqqueue:get_name(Q), All -- [Node]}
  || Q <- rabbit_amqqueue:list(), amqqueue:is_durable(Q), amqqueue:get_exclusive_owner(Q) =:= none, Type <- [amqqueue:get_type(Q)],
     lists:member(Type, [rabbit_classic_queue, rabbit_quorum_queue, rabbit_stream_queue]), All <- [Nodes(Q, Type)], lists:member(Node, All)],
@{positions}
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
