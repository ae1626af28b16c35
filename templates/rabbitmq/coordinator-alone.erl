% A stream coordinator of two members has no majority once the other node has stopped, so it could never remove that member. Each of
% its commits needed both, so this one has them all.
Name = rabbit_stream_coordinator,
case is_pid(whereis(Name)) andalso lists:sort(element(2, ra:members({local, {Name, node()}}))) =:= lists:sort([{Name, node()}, {Name, '@{node}'}]) of
  true -> ok = ra_server_proc:force_shrink_members_to_current_member({Name, node()}), shrunk;
  false -> unchanged
end.
