// A store that sends each change to the other nodes. What if two nodes change one key at the same time?
var node = new Node();
var values = new Dictionary<string, string?>();

node.On("read", request =>
{
    var value = values.GetValueOrDefault((string)request.Body["key"]!);
    node.Reply(request, new() { ["type"] = "read_ok", ["value"] = value });
});

foreach (var type in new[] { "write", "delete" })
{
    node.On(type, request =>
    {
        var key = (string)request.Body["key"]!;
        values[key] = (string?)request.Body["value"];
        foreach (var peer in node.Peers)
            node.Send(peer, new() { ["type"] = "replicate", ["key"] = key, ["value"] = values[key] });
        node.Reply(request, new() { ["type"] = $"{type}_ok" });
    });
}

node.On("replicate", message => values[(string)message.Body["key"]!] = (string?)message.Body["value"]);

node.Run();
