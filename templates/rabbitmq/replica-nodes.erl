Nodes = fun
  (Q, rabbit_classic_queue) -> [node(amqqueue:get_pid(Q))];
  (Q, _) -> case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end
end,
Key = fun
  (Q, rabbit_quorum_queue) -> element(1, amqqueue:get_pid(Q));
  (Q, _) -> amqqueue:get_name(Q)
end,
