% The stream coordinator is a Raft cluster of its own, and an empty node does not start its member again. So this removes that member,
% and the leader adds it anew. Source: rabbitmq/rabbitmq-server rabbit_stream_coordinator.erl, maybe_resize_coordinator_cluster.
Name = rabbit_stream_coordinator,
Member = {Name, '@{node}'},
Running = [{Name, N} || N <- lists:usort(['@{node}' | rabbit_nodes:list_running()]), is_pid(erpc:call(N, erlang, whereis, [Name], 10000))],
case Running of
  % The first stream creates it.
  [] -> joined;
  _ ->
    {ok, Members, Leader} = ra:members(Running),
    case {lists:member(Member, Members), lists:member(Member, Running)} of
      {true, true} -> joined;
      {true, false} -> {ok, _, _} = ra:remove_member(Leader, Member), waiting;
      {false, _} -> waiting
    end
end.
