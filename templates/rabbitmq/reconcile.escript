%% Makes the virtual hosts, users and permissions match logins.config. It changes only what differs, and deletes no user or data.
%%! -hidden -dist_listen false -start_epmd false +S 1:1 +Q 1024
%%
%% It calls the functions behind rabbitmqctl, with the Erlang cookie: a cluster with imported definitions may have no administrator,
%% and each run of rabbitmqctl would start another Erlang VM.

-define(STATE, "@{state}").
-define(SECRETS, "@{secrets}").
%% The stack's definitions, if it has any. This Job has the file at the same path as the nodes.
-define(DEFINITIONS, "@{definitions}").
%% The tag of each user that this program created. It changes no other user.
-define(TAG, statefulstack).
%% A comment in the pattern for "configure", which marks each permission that this program set.
-define(MARK, "(?#statefulstack)").
%% Each tag that this program added has a second one with this prefix.
-define(ADDED, "statefulstack-").
-define(ACTOR, <<"statefulstack">>).
-define(USERS, rabbit_auth_backend_internal).
%% After this time the container restarts, and reads the cookie again.
-define(PATIENCE_SECONDS, 600).

main(Nodes) ->
    {ok, Host} = inet:gethostname(),
    {ok, _} = net_kernel:start([list_to_atom("reconcile@" ++ Host ++ ".job"), longnames]),
    attempt([list_to_atom(Node) || Node <- Nodes], logins(), erlang:monotonic_time(second) + ?PATIENCE_SECONDS, none).

logins() ->
    {ok, Logins} = file:consult(?STATE),
    Logins.

attempt(Nodes, Logins, Deadline, Said) ->
    logins() =:= Logins orelse fail(["the declared logins have changed; the next attempt reads them again"]),
    try reconcile(restored(running(Nodes)), Logins) of
        {Conflicts, Others} -> report(Conflicts, Others)
    catch
        throw:{unavailable, Why} ->
            Why =:= Said orelse say("waiting for RabbitMQ: ~ts", [Why]),
            erlang:monotonic_time(second) < Deadline orelse fail([["giving up: ", Why]]),
            timer:sleep(3000),
            attempt(Nodes, Logins, Deadline, Why)
    end.

running([]) ->
    throw({unavailable, "no node is running, or none accepts the cookie"});
running([Node | Others]) ->
    case rpc:call(Node, rabbit, is_running, [], 10000) of
        true -> Node;
        _ -> running(Others)
    end.

%% Waits for the restore, which imports the source's users and permissions. definitions.escript sets the parameter.
restored(Node) ->
    os:getenv("RESTORE_FROM") =/= false
        andalso lists:member(call(Node, rabbit_runtime_parameters, value_global, [statefulstack_restored]), [not_found, <<"begun">>])
        andalso throw({unavailable, "the definitions are not restored yet"}),
    Node.

%% Only conflicts fail the Job, so that applications wait for their logins.
report(Conflicts, Others) ->
    Report = unicode:characters_to_binary([
        [atom_to_list(Severity), ": ", re:replace(unicode:characters_to_binary([What, "; fix: ", Fix]), "[\r\n]", " ", [global]), "\n"]
     || {Severity, What, Fix} <- Conflicts ++ Others
    ]),
    ok = file:write_file("/dev/termination-log", Report),
    ok = io:setopts([{encoding, unicode}]),
    io:put_chars(Report),
    Conflicts =:= [] orelse halt(1),
    say("the logins are up to date", []).

%% Returns the conflicts of the logins, and the other differences that stay.
reconcile(Node, Logins) ->
    Tags = maps:from_list([{value(user, User), value(tags, User)} || User <- call(Node, ?USERS, list_users, [])]),
    Declared = [{User, Password, Login, Access} || {Login, Access} <- Logins, {User, Password} <- users(Login)],
    [disable(Node, User) || {User, Own} <- maps:to_list(Tags), lists:member(?TAG, Own), not lists:keymember(User, 1, Declared)],
    [add_vhost(Node, list_to_binary(VHost)) || {_, Access} <- Logins, {VHost, own} <- Access],
    Conflicts = lists:append([
        enable(Node, User, Password, maps:get(User, Tags, [?TAG]), Login, Access) || {User, Password, Login, Access} <- Declared
    ]),
    Grants = [
        {warning, ["a grant names the virtual host ", VHost, ", which does not exist"], "create it, or remove the grant"}
     || {_, Access} <- Logins, {VHost, _} <- Access, not call(Node, rabbit_vhost, exists, [list_to_binary(VHost)])
    ],
    {Conflicts, Grants ++ compare_definitions(Node, file:read_file(?DEFINITIONS))}.

%% Nodes import the definitions only when they start, and skip the queues and exchanges that exist.
compare_definitions(_, {error, enoent}) ->
    [];
compare_definitions(Node, {ok, Json}) ->
    Declared = call(Node, rabbit_json, decode, [Json]),
    Live = call(Node, rabbit_json, decode, [call(Node, rabbit_json, encode, [call(Node, rabbit_definitions, all_definitions, [])])]),
    %% During a rollout, the import of a new file is still to come.
    IsImported = rpc(Node, file, read_file, [?DEFINITIONS]) =:= {ok, Json},
    Kinds = [{<<"vhosts">>, 'virtual host'}, {<<"queues">>, queue}, {<<"exchanges">>, exchange}, {<<"policies">>, policy}],
    lists:append([
        compare(Kind, Item, maps:get(identity(Item), Existing, missing), IsImported)
     || {Key, Kind} <- Kinds,
        Existing <- [maps:from_list([{identity(Each), Each} || Each <- maps:get(Key, Live, [])])],
        Item = #{<<"name">> := Name} <- maps:get(Key, Declared, []),
        Name =/= <<>>, string:prefix(Name, "amq.") =:= nomatch
    ]).

identity(Item) -> maps:with([<<"vhost">>, <<"name">>], Item).

compare(Kind, Item, missing, IsImported) ->
    [{error, [title(Kind, Item), " does not exist"], import()} || IsImported, not is_temporary(properties(Kind, Item))];
compare(Kind, Item, Live, IsImported) ->
    Wanted = properties(Kind, Item),
    Has = maps:merge(#{<<"x-queue-type">> => <<"classic">>}, properties(Kind, Live)),
    Lacking = [Key || {Key, Value} <- maps:to_list(Wanted), maps:get(Key, Has, unset) /= Value],
    %% RabbitMQ adds the default queue type by itself.
    Surplus = maps:keys(arguments(Live)) -- [<<"x-queue-type">> | maps:keys(Wanted)],
    What = [title(Kind, Item), " has ",
            lists:join(", ", [[Key, " ", shown(Key, Has), " instead of ", shown(Key, Wanted)] || Key <- Lacking ++ Surplus])],
    Severity = if Lacking =:= [] -> warning; true -> error end,
    case {Lacking ++ Surplus, Kind} of
        {[], _} -> [];
        {_, policy} -> [{Severity, What, import()} || IsImported];
        _ -> [{Severity, What, "RabbitMQ cannot change that. Declare what it has, or declare another name and move the clients there"}]
    end.

properties(Kind, Item) ->
    Keys = [<<"durable">>, <<"auto_delete">>, <<"pattern">>, <<"apply-to">>, <<"priority">> | [<<"type">> || Kind =:= exchange]],
    maps:merge(arguments(Item), maps:with(Keys, Item)).

arguments(#{<<"arguments">> := Map}) when is_map(Map) -> Map;
arguments(#{<<"definition">> := Map}) when is_map(Map) -> Map;
arguments(_) -> #{}.

is_temporary(#{<<"durable">> := false}) -> true;
is_temporary(#{<<"auto_delete">> := true}) -> true;
is_temporary(Properties) -> maps:is_key(<<"x-expires">>, Properties).

title(Kind, Item) -> ["the ", atom_to_list(Kind), " ", maps:get(<<"name">>, Item), [[" in ", VHost] || #{<<"vhost">> := VHost} <- [Item]]].

shown(Key, Properties) ->
    case maps:get(Key, Properties, unset) of
        Text when is_binary(Text) -> ["'", Text, "'"];
        Value -> io_lib:format("~0tp", [Value])
    end.

import() -> "statefulstack shell {stack} -- rabbitmqctl import_definitions " ?DEFINITIONS.

%% During a rotation, a login has two users.
users(Login) ->
    Prefixes = ["" | ["spare-" || filelib:is_regular(filename:join([?SECRETS, Login, "spare-username"]))]],
    [{secret(Login, Prefix ++ "username"), secret(Login, Prefix ++ "password")} || Prefix <- Prefixes].

add_vhost(Node, VHost) ->
    call(Node, rabbit_vhost, exists, [VHost]) orelse
        change(Node, rabbit_vhost, add, [VHost, ?ACTOR], "created the virtual host ~ts", [VHost]).

enable(Node, User, Password, Tags, Login, Access) ->
    case {lists:member(?TAG, Tags), Password} of
        {false, _} ->
            [{error, ["somebody else created the user ", User, ", so it is unchanged"],
              ["use another name, or hand it over: statefulstack shell {stack} -- rabbitmqctl set_user_tags ", User, " statefulstack"]}];
        {true, <<>>} ->
            [{error, ["the password of ", User, " is empty"], "put another into its Secret"}];
        {true, _} ->
            has_password(stored_password(Node, User), Password) orelse set_password(Node, User, Tags, Password),
            set_permissions(Node, User, [{list_to_binary(VHost), patterns(Login, Kind)} || {VHost, Kind} <- Access]),
            set_tags(Node, User, Tags, [Tag || {tags, Of, Added} <- logins(), Of =:= Login, Tag <- Added]),
            []
    end.

%% Keeps the tags that somebody else added.
set_tags(Node, User, Current, Declared) ->
    WithMarks = fun(Tags) -> Tags ++ [list_to_atom(?ADDED ++ atom_to_list(Tag)) || Tag <- Tags] end,
    Added = [list_to_atom(Name) || ?ADDED ++ Name <- lists:map(fun atom_to_list/1, Current)],
    Wanted = lists:usort((Current -- WithMarks(Added)) ++ WithMarks(Declared)),
    Wanted =:= lists:usort(Current) orelse change(Node, ?USERS, set_tags, [User, Wanted, ?ACTOR], "set the tags of ~ts", [User]).

%% A user without a password cannot authenticate.
disable(Node, User) ->
    set_permissions(Node, User, []),
    stored_password(Node, User) =:= none orelse
        change(Node, ?USERS, clear_password, [User, ?ACTOR], "disabled the user ~ts", [User]),
    close_connections(Node, User).

%% The patterns for configure, write and read. A consumer needs its own queue to subscribe to an exchange.
patterns(Login, {Kind, Alternatives}) ->
    [list_to_binary([Pattern, Alternative]) || {Pattern, Alternative} <- lists:zip(patterns(Login, Kind), Alternatives)];
patterns(Login, Kind) ->
    Own = "^" ++ Login ++ "(\\.|$)",
    {Configure, Write, Read} =
        case Kind of
            none -> {"^$", "^$", "^$"};
            own -> {".*", ".*", ".*"};
            read -> {Own, Own, ".*"};
            write -> {"^$", ".*", "^$"};
            read_write -> {Own, ".*", ".*"}
        end,
    [list_to_binary(Pattern) || Pattern <- [?MARK ++ Configure, Write, Read]].

set_permissions(Node, User, Declared) ->
    Current = [
        {value(vhost, Each), [value(Key, Each) || Key <- [configure, write, read]]}
     || Each <- call(Node, ?USERS, list_user_permissions, [User])
    ],
    [grant(Node, User, VHost, Patterns) || {VHost, Patterns} <- Declared -- Current],
    Outdated = [VHost || {VHost, [<<?MARK, _/binary>> | _]} <- Current -- Declared],
    [
        change(Node, ?USERS, clear_permissions, [User, VHost, ?ACTOR], "revoked the permissions of ~ts on ~ts", [User, VHost])
     || VHost <- Outdated, not lists:keymember(VHost, 1, Declared)
    ],
    %% Open channels and consumers keep the permissions that they had.
    Outdated =:= [] orelse close_connections(Node, User).

grant(Node, User, VHost, Patterns) ->
    call(Node, rabbit_vhost, exists, [VHost]) andalso
        change(Node, ?USERS, set_permissions, [User, VHost] ++ Patterns ++ [?ACTOR], "set the permissions of ~ts on ~ts", [User, VHost]).

close_connections(Node, User) ->
    call(Node, rabbit_networking, close_all_user_connections, [User, "its permissions were revoked"]).

stored_password(Node, User) ->
    case rpc(Node, ?USERS, lookup_user, [User]) of
        {ok, Record} ->
            case call(Node, internal_user, get_password_hash, [Record]) of
                <<Salt:4/binary, Hash/binary>> -> {call(Node, internal_user, get_hashing_algorithm, [Record]), Salt, Hash};
                _ -> none
            end;
        {error, _} ->
            none
    end.

has_password(none, _) -> false;
has_password({Module, Salt, Hash}, Password) -> hash(Module, Salt, Password) =:= Hash.

%% Creates the user if necessary. Only the hash is sent, because distribution has TLS only in a secure stack.
set_password(Node, User, Tags, Password) ->
    Module =
        case call(Node, rabbit_password, hashing_mod, []) of
            rabbit_password_hashing_sha512 -> rabbit_password_hashing_sha512;
            _ -> rabbit_password_hashing_sha256
        end,
    Salt = crypto:strong_rand_bytes(4),
    Definition = maps:from_list([
        {name, User},
        {tags, [atom_to_binary(Tag) || Tag <- Tags]},
        {hashing_algorithm, atom_to_binary(Module)},
        {password_hash, base64:encode(<<Salt/binary, (hash(Module, Salt, Password))/binary>>)}
    ]),
    change(Node, ?USERS, put_user, [Definition, ?ACTOR], "enabled the user ~ts with the password in its Secret", [User]).

hash(rabbit_password_hashing_sha512, Salt, Password) -> crypto:hash(sha512, [Salt, Password]);
hash(_, Salt, Password) -> crypto:hash(sha256, [Salt, Password]).

secret(Login, Key) ->
    {ok, Value} = file:read_file(filename:join([?SECRETS, Login, Key])),
    re:replace(Value, "[\r\n]+\\z", "", [{return, binary}]).

change(Node, Module, Function, Arguments, Format, Values) ->
    call(Node, Module, Function, Arguments),
    say(Format, Values).

call(Node, Module, Function, Arguments) ->
    case rpc(Node, Module, Function, Arguments) of
        {error, Reason} -> unavailable(Function, Reason);
        Result -> Result
    end.

rpc(Node, Module, Function, Arguments) ->
    case rpc:call(Node, Module, Function, Arguments, 120000) of
        %% The stack trace could show the arguments.
        {badrpc, {'EXIT', {Reason, Trace}}} when is_list(Trace) -> unavailable(Function, Reason);
        {badrpc, Reason} -> unavailable(Function, Reason);
        Result -> Result
    end.

unavailable(Function, Reason) ->
    throw({unavailable, lists:flatten(io_lib:format("~ts: ~0tP", [Function, Reason, 8]))}).

value(Key, Properties) -> proplists:get_value(Key, Properties).

say(Format, Values) -> io:format(Format ++ "~n", Values).

fail(Lines) ->
    [io:format(standard_error, "~ts~n", [Line]) || Line <- Lines],
    halt(1).
