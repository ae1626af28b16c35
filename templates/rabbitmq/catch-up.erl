% After a full distribution buffer, the leader of an idle quorum queue can stop sending until the next write. This message makes it
% continue. Source: rabbitmq/ra v3.1.10 ra_server.erl, stale_peers and pipeline_rpcs.
[erlang:send(Leader, pipeline_rpcs, [noconnect, nosuspend])
  || {K, _, _, _} <- Targets, is_atom(K), is_map_key(K, Missing), {_, _} = Leader <- [ra_leaderboard:lookup_leader(K)]],
% After a cold start, each node can be behind in another queue. So a node waits only while a peer serves the clients.
Changed = fun(N, File) -> erpc:call(N, filelib, last_modified, [File], 15000) end,
Serves = fun(N) ->
  lists:member(N, nodes()) andalso erpc:call(N, rabbit, is_running, [], 15000) andalso
    Changed(N, "@{marker}") >= Changed(N, "@{report}")
end,
case {Behind, lists:any(Serves, maps:keys(Peers))} of
  {[_ | _], true} -> behind;
  {[_ | _], false} -> alone;
  {[], _} -> case Peers =/= #{} andalso lists:usort(maps:values(Peers)) =:= [#{}] andalso maps:keys(Peers) -- nodes() =/= [] of
    true -> alone;
    false -> current
  end
end
