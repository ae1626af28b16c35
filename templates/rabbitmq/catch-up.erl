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
