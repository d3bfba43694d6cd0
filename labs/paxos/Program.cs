// Each node takes the first value that it hears of. What if two nodes propose at the same time?
var node = new Node();
var chosen = new Dictionary<int, string>();

node.On("propose", request =>
{
    var instance = (int)request.Body["instance"]!;
    chosen.TryAdd(instance, (string)request.Body["value"]!);
    foreach (var peer in node.Peers)
        node.Send(peer, new() { ["type"] = "learn", ["instance"] = instance, ["value"] = chosen[instance] });
    node.Reply(request, new() { ["type"] = "propose_ok", ["value"] = chosen[instance] });
});

node.On("learn", message => chosen.TryAdd((int)message.Body["instance"]!, (string)message.Body["value"]!));

node.Run();
