%% definitions.escript COMMAND [FILE] NODE...: exports or imports the definitions with the functions behind rabbitmqctl.
%%! -hidden -dist_listen false -start_epmd false +S 1:1 +Q 1024

%% A global parameter. Without it, a Job that runs again would bring back what was deleted since.
-define(RESTORED, statefulstack_restored).
%% Its values.
-define(BEGUN, <<"begun">>).
-define(WITHOUT_LINKS, <<"without-links">>).
-define(COMPLETE, <<"yes">>).
%% The cluster began without a restore. It may have only declared definitions, so nothing else shows that it is not new.
-define(ORIGINAL, <<"original">>).
%% The files that nodes import at each start.
-define(DECLARED, "@{declared}").

main([Command, File | Nodes])
        when Command =:= "export"; Command =:= "test"; Command =:= "restore-definitions"; Command =:= "restore-links" ->
    run(Command, File, hd(running(Nodes)));
main(["running" | Nodes]) ->
    running(Nodes);
main(["mark-original" | Nodes]) ->
    Node = hd(running(Nodes)),
    state(Node) =/= not_found orelse set_state(Node, ?ORIGINAL);
main(["all-running" | Nodes]) ->
    length(running(Nodes)) =:= length(Nodes) orelse fail("not all nodes are running", []);
%% A refused restore must not stop the backups.
main(["settled" | Nodes]) ->
    Node = hd(running(Nodes)),
    case state(Node) of
        not_found -> foreign(Node) =/= [];
        State -> State =/= ?BEGUN
    end orelse fail("the definitions are not restored yet", []);
main(["missing" | Nodes]) ->
    Node = hd(running(Nodes)),
    io:format("~s~n", [case {state(Node), wants_links()} of
        {not_found, _} -> refuse(foreign(Node)), "definitions";
        {?ORIGINAL, _} -> refuse("backups of its own", []);
        {?BEGUN, _} -> "definitions";
        {?WITHOUT_LINKS, true} -> "links";
        _ -> "nothing"
    end]).

running(Nodes) ->
    {ok, Host} = inet:gethostname(),
    {ok, _} = net_kernel:start(case Nodes of
        ["rabbit@localhost"] -> [backup@localhost, shortnames];
        _ -> [list_to_atom("backup@" ++ Host ++ ".job"), longnames]
    end),
    case [Node || Node <- lists:map(fun erlang:list_to_atom/1, Nodes), rpc:call(Node, rabbit, is_running, [], 10000) =:= true] of
        [] -> fail("no node is running, or none accepts the cookie", []);
        Running -> Running
    end.

run("export", File, Node) ->
    ok = file:write_file(File, export(Node));
%% The scratch node lacks the plugins that federation policies need.
run("test", File, Node) ->
    Saved = without(<<"parameters">>, fun is_link/1, read(Node, File)),
    Policies = [
        Policy#{<<"definition">> := maps:without([<<"federation-upstream">>, <<"federation-upstream-set">>], Definition)}
     || Policy = #{<<"definition">> := Definition} <- maps:get(<<"policies">>, Saved, [])
    ],
    import(Node, Saved#{<<"policies">> => [Policy || Policy <- Policies, maps:get(<<"definition">>, Policy) =/= #{}]});
run("restore-definitions", File, Node) ->
    Saved = read(Node, File),
    set_state(Node, ?BEGUN),
    import(Node, without(<<"parameters">>, fun is_link/1, Saved)),
    set_state(Node, ?WITHOUT_LINKS),
    case {wants_links(), links(Saved)} of
        {true, _} -> run("restore-links", File, Node);
        {false, []} -> ok;
        {false, Links} ->
            io:format("shovels and federation upstreams that are not started: ~b. To start them, call .definitionsAndLinksRestoredFrom~n",
                      [length(Links)])
    end;
run("restore-links", File, Node) ->
    Existing = names(<<"parameters">>, current(Node)),
    Links = [Link || Link <- links(read(Node, File)), not lists:member(name(Link), Existing)],
    call(Node, rabbit_definitions, import_parsed, [#{<<"parameters">> => Links}]),
    io:format("shovels and federation upstreams: ~b~n", [length(Links)]),
    set_state(Node, ?COMPLETE).

%% Shovels and federation links take messages from other brokers, such as those of production.
is_link(Parameter) -> re:run(maps:get(<<"component">>, Parameter), "^(shovel|federation)") =/= nomatch.
links(Definitions) -> lists:filter(fun is_link/1, maps:get(<<"parameters">>, Definitions, [])).
wants_links() -> os:getenv("RESTORE_LINKS") =:= "yes".

state(Node) -> call(Node, rabbit_runtime_parameters, value_global, [?RESTORED]).
set_state(Node, State) -> call(Node, rabbit_runtime_parameters, set_global, [?RESTORED, State, <<"statefulstack">>]).

%% Returns the definitions that a new cluster of this stack would not have. It has the administrator, the logins, and what is declared.
foreign(Node) ->
    Declared = [
        call(Node, rabbit_json, decode, [element(2, call(Node, file, read_file, [File]))])
     || File <- call(Node, filelib, wildcard, [?DECLARED ++ "/*.json"])
    ],
    Admin = unicode:characters_to_binary(call(Node, os, getenv, ["RABBITMQ_DEFAULT_USER", ""])),
    IsOwn = fun(#{<<"name">> := Name, <<"tags">> := Tags}) -> Name =:= Admin orelse lists:member(<<"statefulstack">>, Tags) end,
    IsBuiltIn = fun(#{<<"name">> := Name}) -> string:prefix(Name, "amq.") =/= nomatch end,
    Current = without(<<"exchanges">>, IsBuiltIn, without(<<"users">>, IsOwn, current(Node))),
    [{Kind, Name}
     || Kind <- [<<"queues">>, <<"exchanges">>, <<"policies">>, <<"parameters">>, <<"users">>],
        Name <- names(Kind, Current) -- lists:append([names(Kind, Each) || Each <- Declared])].

%% An import would bring back deleted users with their old passwords, and old permissions and policies.
refuse([]) ->
    ok;
refuse([{Kind, Name} | _]) ->
    refuse("~ts, such as '~ts'", [Kind, maps:get(<<"name">>, Name)]).

refuse(Evidence, Values) ->
    fail("the cluster has " ++ Evidence ++ ", so nothing is restored: remove .definitionsRestoredFrom, or restore into a new stack"
         " before clients connect", Values).

export(Node) ->
    call(Node, rabbit_json, encode, [call(Node, rabbit_definitions, all_definitions, [])]).

current(Node) ->
    call(Node, rabbit_json, decode, [export(Node)]).

read(Node, File) ->
    {ok, Json} = file:read_file(File),
    call(Node, rabbit_json, decode, [Json]).

%% Users that exist keep their new passwords, and the cluster keeps its name.
import(Node, Saved) ->
    Users = names(<<"users">>, current(Node)),
    Own = [<<"cluster_name">>, <<"internal_cluster_id">>, atom_to_binary(?RESTORED)],
    New = Saved#{<<"users">> => [disabled_if_login(User) || User <- maps:get(<<"users">>, Saved, []), not lists:member(name(User), Users)]},
    call(Node, rabbit_definitions, import_parsed,
         [without(<<"global_parameters">>, fun(Parameter) -> lists:member(maps:get(<<"name">>, Parameter), Own) end, New)]),
    Imported = current(Node),
    [case names(Kind, Saved) -- names(Kind, Imported) of
         [] -> io:format("~ts: ~b~n", [Kind, length(names(Kind, Saved))]);
         Missing -> fail("~b ~ts are missing after the import, such as ~tp", [length(Missing), Kind, hd(Missing)])
     end || Kind <- [<<"vhosts">>, <<"users">>, <<"permissions">>, <<"policies">>, <<"exchanges">>, <<"queues">>, <<"bindings">>]].

%% Removes the source's password from a login. The reconcile Job waits for the import, and then enables the declared logins.
disabled_if_login(User = #{<<"tags">> := Tags}) ->
    case lists:member(<<"statefulstack">>, Tags) of
        true -> User#{<<"password_hash">> => <<>>};
        false -> User
    end.

without(Kind, Unwanted, Definitions) ->
    Definitions#{Kind => [Each || Each <- maps:get(Kind, Definitions, []), not Unwanted(Each)]}.

names(Kind, Definitions) ->
    [name(Each) || Each <- maps:get(Kind, Definitions, [])].

name(Definition) ->
    maps:with([<<"vhost">>, <<"name">>, <<"user">>, <<"source">>, <<"destination">>, <<"routing_key">>], Definition).

%% A stack trace could show password hashes.
call(Node, Module, Function, Arguments) ->
    case rpc:call(Node, Module, Function, Arguments, 1800000) of
        {badrpc, {'EXIT', {Reason, Trace}}} when is_list(Trace) -> fail("~s failed: ~0tP", [Function, Reason, 6]);
        {Tag, Reason} when Tag =:= badrpc; Tag =:= error -> fail("~s failed: ~0tP", [Function, Reason, 20]);
        Result -> Result
    end.

fail(Format, Values) ->
    io:format(standard_error, "error: " ++ Format ++ "~n", Values),
    halt(1).
