% Gives each queue its replicas on the nodes that stay, and then deletes the others. It keeps no state, and stops after 15 seconds.
% It prints a line for each queue that it cannot move, and one for the work that is left.
Leaving = [@{leaving}],
MayLoseClassic = @{accepted},
Ra = fun(Q, N) -> {Key(Q, rabbit_quorum_queue), N} end,
Leader = fun
  (Q, rabbit_quorum_queue) -> element(2, amqqueue:get_pid(Q));
  (Q, _) -> is_pid(amqqueue:get_pid(Q)) andalso node(amqqueue:get_pid(Q))
end,
% A new member of a quorum queue gets its vote when it has caught up.
Votes = fun
  (Q, rabbit_quorum_queue, N) -> maps:get(membership, ra:key_metrics(Ra(Q, N)), voter) =:= voter;
  (_, _, _) -> true
end,
Change = fun(Verb, Q, Type, N) ->
  {resource, VHost, queue, Name} = amqqueue:get_name(Q),
  catch case {Verb, Type} of
    {add, rabbit_quorum_queue} -> rabbit_quorum_queue:add_member(VHost, Name, N, promotable, 20000);
    {add, _} -> rabbit_stream_queue:add_replica(VHost, Name, N);
    {delete, rabbit_quorum_queue} -> rabbit_quorum_queue:delete_member(VHost, Name, N);
    {delete, _} -> rabbit_stream_queue:delete_replica(VHost, Name, N)
  end
end,
% Returns the entries that the kept replicas lack, by queue. A busy replica gets three seconds to reach what any other had before.
Lags = fun(Rows, Up) ->
  Keys = [Key(Q, Type) || {Q, Type, _, _, _} <- Rows],
  Read = fun() -> maps:from_list([{N, Positions(N, Keys)} || N <- Up]) end,
  At = fun(Sample, N, K) -> maps:get(K, maps:get(N, Sample, #{}), -2) end,
  Before = Read(),
  Lag = fun(Sample, {Q, Type, Kept, Surplus, _}) ->
    Goal = lists:max([-1 | [At(Before, N, Key(Q, Type)) || N <- Kept ++ Surplus]]),
    % A replica that does not report its position may be ahead of all others.
    Silent = [N || N <- Surplus, lists:member(N, Up), At(Before, N, Key(Q, Type)) =:= -2],
    length(Silent) + lists:sum([max(0, Goal - At(Sample, N, Key(Q, Type))) || N <- Kept])
  end,
  Sample = lists:foldl(
    fun(Pause, Last) -> case lists:any(fun(Row) -> Lag(Last, Row) > 0 end, Rows) of true -> timer:sleep(Pause), Read(); false -> Last end end,
    Before, [300, 700, 2000]),
  [{Row, Lag(Sample, Row)} || Row <- Rows]
end,
% One change at a time keeps each old majority and each new one overlapping. A stream refuses new replicas beside one that is down.
Next = fun({Q, Type, Kept, Surplus, Lacking}, Lag, Up) ->
  case {Surplus -- Up, Lag > 0 orelse (Surplus =/= [] andalso not lists:all(fun(N) -> Votes(Q, Type, N) end, Kept))} of
    {[Down | _], _} -> {delete, Down};
    {[], true} -> copy;
    {[], false} when Lacking > 0 -> add;
    {[], false} when Surplus =/= [] -> {delete, hd((Surplus -- [Leader(Q, Type)]) ++ Surplus)};
    {[], false} -> done
  end
end,
Act = fun
  ({{Q, Type, _, _, _}, _, {delete, N}}, _, {Counts, Room, Errors}) -> {Counts, Room, [{Q, Change(delete, Q, Type, N)} | Errors]};
  ({{Q, Type, Kept, _, _}, _, add}, Targets, {Counts, Room, Errors}) when Room > 0 ->
    case lists:sort([{maps:get(N, Counts, 0), N} || N <- Targets -- Kept]) of
      [] -> {Counts, Room, [{Q, no_other_node_runs} | Errors]};
      [{Count, N} | _] -> {Counts#{N => Count + 1}, Room - 1, [{Q, Change(add, Q, Type, N)} | Errors]}
    end;
  % The leader of an idle quorum queue can stop sending until the next write: see catch-up.erl.
  ({{Q, rabbit_quorum_queue, _, _, _}, _, copy}, _, State) ->
    erlang:send(Ra(Q, Leader(Q, rabbit_quorum_queue)), pipeline_rpcs, [noconnect, nosuspend]), State;
  (_, _, State) -> State
end,
End = erlang:monotonic_time(second) + 15,
Round = fun Again() ->
  Members = rabbit_nodes:list_members(),
  Up = rabbit_nodes:list_running(),
  {Classic, Replicated} = lists:partition(fun(Row) -> element(2, Row) =:= rabbit_classic_queue end, Placement(Members -- Leaving)),
  Lost = [Q || {Q, _, _, [N], _} <- Classic, lists:member(N, Leaving)],
  {Stuck, Rows} = lists:partition(fun({_, _, Kept, Surplus, _}) -> 2 * length((Kept ++ Surplus) -- Up) >= length(Kept ++ Surplus) end, Replicated),
  Work = [{Row, Lag, Step} || Lost =:= [] orelse MayLoseClassic, {Row, Lag} <- Lags(Rows, Up), Step <- [Next(Row, Lag, Up)], Step =/= done],
  Counts = lists:foldl(fun(N, Sum) -> Sum#{N => maps:get(N, Sum, 0) + 1} end, #{}, lists:append([element(3, Row) || Row <- Rows])),
  % At most 16 queues copy at once, so that clients keep most of the disks and the network.
  {Copying, Ready} = lists:partition(fun(Item) -> element(3, Item) =:= copy end, Work),
  {_, _, Results} = lists:foldl(
    fun(Item, State) -> case erlang:monotonic_time(second) < End of true -> Act(Item, Up -- Leaving, State); false -> State end end,
    {Counts, 16 - length(Copying), []}, Copying ++ Ready),
  Failures = [io_lib:format("; the ~ts answers ~0P", [Title(Q), Result, 12]) || {Q, Result} <- Results, Result =/= ok],
  case Work =/= [] andalso Failures =:= [] andalso erlang:monotonic_time(second) < End of
    true -> timer:sleep(200), Again();
    false ->
      [io:format("classic\t~ts~n", [Title(Q)]) || Q <- Lost],
      [io:format("stuck\t~ts~n", [Title(Q)]) || {Q, _, _, _, _} <- Stuck],
      Work =:= [] orelse io:format("left\t~b replicas to add or delete, ~b entries to copy~ts~n", [
        lists:sum([Lacking + length(Surplus) || {{_, _, _, Surplus, Lacking}, _, _} <- Work]),
        lists:sum([Lag || {_, Lag, _} <- Work]),
        lists:sublist(Failures, 1)])
  end
end,
% The script of an interrupted run may still be working.
global:trans({statefulstack_replicas, self()}, Round, [node()]),
listed
