% Lists the durable queues that have a replica on a node. Each line is STATE, a tab, and the queue:
% "only" if no other node has one, "critical" if the others are no majority, "behind" if that replica lacks entries, or "current".
Node = '@{node}',
Nodes = fun
  (Q, rabbit_classic_queue) -> [node(amqqueue:get_pid(Q))];
  (Q, _) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end
end,
% The position of a running replica, or -2. An empty stream is at -1.
Position = fun(Q, Type, N) ->
  try
    case Type of
      rabbit_quorum_queue ->
        maps:get(last_applied, erpc:call(N, ra, key_metrics, [{element(1, amqqueue:get_pid(Q)), N}], 10000));
      rabbit_stream_queue ->
        {resource, Host, _, Name} = amqqueue:get_name(Q),
        [Offset] = [O || Row <- rabbit_stream_queue:status(Host, Name), {node, Of} <- Row, Of =:= N, {offset, O} <- Row, is_integer(O)],
        Offset
    end
  catch _:_ -> -2
  end
end,
State = fun
  (_, _, []) -> only;
  (Q, Type, Others) ->
    Running = [P || N <- Others, P <- [Position(Q, Type, N)], P > -2],
    case 2 * length(Running) > length(Others) + 1 of
      false -> critical;
      % A busy replica is always a little behind, so it gets a moment to reach what the others had.
      true ->
        Has = fun(Pause) -> timer:sleep(Pause), Position(Q, Type, Node) >= lists:max(Running) end,
        case lists:member(Node, nodes()) andalso lists:any(Has, [0, 50]) of true -> current; false -> behind end
    end
end,
[io:format("~s\t~ts~n", [State(Q, Type, Nodes(Q, Type) -- [Node]), rabbit_misc:rs(amqqueue:get_name(Q))])
 || Q <- rabbit_db_queue:get_all_durable(), amqqueue:get_exclusive_owner(Q) =:= none, Type <- [amqqueue:get_type(Q)],
    lists:member(Type, [rabbit_classic_queue, rabbit_quorum_queue, rabbit_stream_queue]), lists:member(Node, Nodes(Q, Type))],
listed.
