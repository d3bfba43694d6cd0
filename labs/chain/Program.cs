// A chain that takes any block that follows its last one. What if two blocks have the same parent?
var node = new Node();
var tip = "genesis";

void Extend(Message message)
{
    var block = message.Body["block"]!;
    if ((string)block["parent"]! == tip) tip = (string)block["hash"]!;
}

node.On("submit", request =>
{
    Extend(request);
    foreach (var peer in node.Peers)
        node.Send(peer, new() { ["type"] = "block", ["block"] = request.Body["block"]!.DeepClone() });
    node.Reply(request, new() { ["type"] = "submit_ok" });
});

node.On("block", Extend);

node.On("read", request => node.Reply(request, new() { ["type"] = "read_ok", ["tip"] = tip }));

node.Run();
