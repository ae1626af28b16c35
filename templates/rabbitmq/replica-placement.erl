% Placement lists each durable queue as {Queue, Type, Kept, Surplus, Lacking}: its replicas on nodes that stay, those on nodes that leave
% or have left, and how many more it needs. A queue needs as many as a new one with its arguments gets; a stream needs three by default.
% Source: rabbitmq/rabbitmq-server rabbit_queue_location.erl, initial_cluster_size.
Argument = fun(Q, Name) -> [Value || {Other, _, Value} <- amqqueue:get_arguments(Q), Other =:= Name] end,
Declared = fun
  (_, rabbit_classic_queue) -> [0];
  (Q, rabbit_quorum_queue) -> Argument(Q, <<"x-quorum-initial-group-size">>) ++ [application:get_env(rabbit, quorum_cluster_size, 3)];
  (Q, _) -> Argument(Q, <<"x-initial-cluster-size">>) ++ [rabbit_policy:get(<<"initial-cluster-size">>, Q), 3]
end,
Placement = fun([_ | _] = Stay) ->
  [{Q, Type, Kept, All -- Kept, max(0, min(length(Stay), hd(lists:filter(fun erlang:is_integer/1, Declared(Q, Type)))) - length(Kept))}
    || Q <- rabbit_amqqueue:list(), amqqueue:is_durable(Q), amqqueue:get_exclusive_owner(Q) =:= none, Type <- [amqqueue:get_type(Q)],
       lists:member(Type, [rabbit_classic_queue, rabbit_quorum_queue, rabbit_stream_queue]),
       All <- [lists:usort(Nodes(Q, Type))], Kept <- [[N || N <- All, lists:member(N, Stay)]]]
end,
Title = fun(Q) -> rabbit_misc:rs(amqqueue:get_name(Q)) end,
