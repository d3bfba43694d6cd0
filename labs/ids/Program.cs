// Each ID is the time in milliseconds. What if two requests come in the same millisecond?
var node = new Node();

node.On("generate", request =>
{
    var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
    node.Reply(request, new() { ["type"] = "generate_ok", ["id"] = now });
});

node.Run();
