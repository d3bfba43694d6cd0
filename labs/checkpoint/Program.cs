// A store that has its values only in memory. What does a client read after a crash?
var node = new Node();
var values = new Dictionary<string, string>();

node.On("read", request =>
{
    var value = values.GetValueOrDefault((string)request.Body["key"]!);
    node.Reply(request, new() { ["type"] = "read_ok", ["value"] = value });
});

node.On("write", request =>
{
    values[(string)request.Body["key"]!] = (string)request.Body["value"]!;
    node.Reply(request, new() { ["type"] = "write_ok" });
});

node.Run();
