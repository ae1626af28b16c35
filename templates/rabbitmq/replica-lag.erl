% Prints one line if replicas are behind.
Behind = [{Lag, Name} || {Name, _, Lag} <- Replicas, Lag > 0],
Behind =:= [] orelse io:format("~b entries to copy in ~b of ~b queues, most in the ~ts~n",
  [lists:sum([Lag || {Lag, _} <- Behind]), length(Behind), length(Replicas), rabbit_misc:rs(element(2, lists:max(Behind)))]),
