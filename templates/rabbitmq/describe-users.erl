%% For rabbitmqctl eval: prints two users as JSON. Base64 keeps it independent of the CLI's locale.
Backend = rabbit_auth_backend_internal,
Describe = fun(Name) ->
    {ok, User} = Backend:lookup_user(Name),
    #{
        tags => internal_user:get_tags(User),
        limits => internal_user:get_limits(User),
        permissions => [maps:from_list(Each) || Each <- Backend:list_user_permissions(Name)],
        topics => [maps:from_list(Each) || Each <- Backend:list_user_topic_permissions(Name)]
    }
end,
Json = rabbit_json:encode(#{old => Describe(<<"@{old}">>), next => Describe(<<"@{next}">>)}),
io:format("users ~s~n", [base64:encode(iolist_to_binary(Json))]),
described.
