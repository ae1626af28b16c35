% Prints one line if queues have too few replicas, or one on a node that has left.
Short = lists:sort([{length(Kept), Title(Q)} || {Q, Type, Kept, Surplus, Lacking} <- Placement(rabbit_nodes:list_members()),
  Type =/= rabbit_classic_queue, Lacking + length(Surplus) > 0]),
Short =:= [] orelse io:format("too few replicas\t~b\t~b\t~ts~n", [length(Short) | tuple_to_list(hd(Short))]),
