% A small AMQP client for a login. Methods are tuples, because the image has no headers with their records.
Usage = "usage: amqp check | declare QUEUE | count QUEUE | get QUEUE | publish EXCHANGE ROUTING-KEY BODY",
Fail = fun(Text) -> io:format(standard_error, "~s~n", [Text]), halt(1) end,
% Writes bytes as they are, which the standard I/O server would transcode.
Print = fun(Bytes) -> port_command(open_port({fd, 0, 1}, [out, binary]), [Bytes, $\n]) end,
Call = fun amqp_channel:call/2,
Declare = fun(Channel, Queue, Passive) ->
    Call(Channel, {'queue.declare', 0, Queue, Passive, true, false, false, false, []})
end,
Work = case [list_to_binary(Word) || Word <- init:get_plain_arguments()] of
    [<<"check">>] ->
        fun(_) -> Print([os:getenv("AMQP_USER"), " is connected to the virtual host ", os:getenv("AMQP_VHOST")]) end;
    [<<"declare">>, Name] ->
        fun(Channel) -> {'queue.declare_ok', _, _, _} = Declare(Channel, Name, false) end;
    [<<"count">>, Name] ->
        fun(Channel) -> Print(integer_to_list(element(3, Declare(Channel, Name, true)))) end;
    [<<"get">>, Name] ->
        fun(Channel) ->
            case Call(Channel, {'basic.get', 0, Name, false}) of
                {'basic.get_empty', _} -> Fail("the queue is empty");
                {Delivery, {amqp_msg, _, Payload}} ->
                    Print(Payload),
                    Call(Channel, {'basic.ack', element(2, Delivery), false})
            end
        end;
    [<<"publish">>, Exchange, Key, Body] ->
        fun(Channel) ->
            Persistent = erlang:make_tuple(15, undefined, [{1, 'P_basic'}, {5, 2}]),
            Call(Channel, {'confirm.select', false}),
            amqp_channel:register_return_handler(Channel, self()),
            amqp_channel:register_confirm_handler(Channel, self()),
            Watch = monitor(process, Channel),
            amqp_channel:call(Channel, {'basic.publish', 0, Exchange, Key, true, false}, {amqp_msg, Persistent, Body}),
            receive
                {'basic.ack', _, _} -> ok;
                {'basic.nack', _, _, _} -> Fail("the server has rejected the message");
                {{'basic.return', _, _, _, _}, _} -> Fail("no queue is bound to this routing key");
                {'DOWN', Watch, _, _, Why} -> exit({Why, publish})
            after 60000 -> Fail("the server has not confirmed the message in 60 s")
            end
        end;
    _ ->
        Fail(Usage)
end,
Setting = fun(Variable) -> list_to_binary(os:getenv(Variable)) end,
try
    {ok, _} = application:ensure_all_started(amqp_client),
    Trust = fun(Ca) ->
        case filelib:is_file(Ca) of true -> {cacertfile, Ca}; false -> {cacerts, public_key:cacerts_get()} end
    end,
    Tls = case os:getenv("AMQP_CA", "") of
        "" -> none;
        File -> [{verify, verify_peer}, Trust(File),
                 {customize_hostname_check, [{match_fun, public_key:pkix_verify_hostname_match_fun(https)}]}]
    end,
    Parameters = {amqp_params_network, Setting("AMQP_USER"), Setting("AMQP_PASSWORD"), Setting("AMQP_VHOST"),
        os:getenv("AMQP_HOST"), binary_to_integer(Setting("AMQP_PORT")), 2047, 0, 60, 60000, Tls,
        [fun amqp_auth_mechanisms:plain/3], [], []},
    case amqp_connection:start(Parameters) of
        {ok, Connection} ->
            {ok, Opened} = amqp_connection:open_channel(Connection),
            Work(Opened),
            amqp_channel:close(Opened),
            amqp_connection:close(Connection),
            halt(0);
        {error, Refusal} ->
            Fail(io_lib:format("cannot connect: ~0P", [Refusal, 6]))
    end
catch
    exit:{{shutdown, {server_initiated_close, _, Reply}}, _} -> Fail(Reply);
    % The depth limit leaves out the arguments of calls, among which the password could be.
    _:Error -> Fail(io_lib:format("the client has failed: ~0P", [Error, 5]))
end.
