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
