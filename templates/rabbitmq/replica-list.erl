% Prints a line for each replica that is "only", "critical" or "behind": that word, a tab, and the queue.
io:put_chars([io_lib:format("~s\t~ts~n", [case Copies of spare -> behind; _ -> Copies end, rabbit_misc:rs(Name)])
  || {Name, Copies, Lag} <- Replicas, Copies =/= spare orelse Lag > 0]),
listed
