%% A server that takes a minute for each greeting, and three clients.
-module(greeter).
-export([main/1]).
-mode(compile).

main(_) ->
    {ok, Server} = gen_tcp:listen(7000, [{active, false}]),
    [spawn(fun() -> greet(Server) end) || _ <- [1, 2, 3]],
    Clients = [spawn_monitor(fun ask/0) || _ <- [1, 2, 3]],
    [receive {'DOWN', Client, _, _, normal} -> ok end || {_, Client} <- Clients].

greet(Server) ->
    {ok, Client} = gen_tcp:accept(Server),
    timer:sleep(60000),
    gen_tcp:send(Client, "hello").

ask() ->
    {ok, Socket} = gen_tcp:connect({127, 0, 0, 1}, 7000, [{active, false}]),
    {ok, Text} = gen_tcp:recv(Socket, 0),
    io:format("~s ~p ~p~n", [Text, os:system_time(), rand:uniform()]).
