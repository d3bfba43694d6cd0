// A chat that sends each message once, and trusts the network. What if a message arrives twice, or never?
using System.Text.Json.Nodes;

var node = new Node();
var delivered = new List<string>();

node.On("post", request =>
{
    var text = (string)request.Body["text"]!;
    delivered.Add(text);
    foreach (var peer in node.Peers) node.Send(peer, new() { ["type"] = "relay", ["text"] = text });
    node.Reply(request, new() { ["type"] = "post_ok" });
});

node.On("relay", message => delivered.Add((string)message.Body["text"]!));

node.On("read", request =>
    node.Reply(request, new() { ["type"] = "read_ok", ["messages"] = new JsonArray([.. delivered]) }));

node.Run();
