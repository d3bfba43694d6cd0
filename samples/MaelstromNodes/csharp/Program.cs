// Tells its neighbours what is new to it, like naive_broadcast.py. What a partition takes is lost for good.
using System.Text.Json.Nodes;

var self = "";
string[] neighbours = [];
var seen = new HashSet<int>();

while (Console.ReadLine() is { } line)
{
    var message = JsonNode.Parse(line)!;
    var (sender, body) = ((string)message["src"]!, message["body"]!);
    var type = (string)body["type"]!;
    var answer = new JsonObject { ["type"] = type + "_ok" };
    if (type == "init") self = (string)body["node_id"]!;
    if (type == "topology") neighbours = [.. body["topology"]![self]!.AsArray().GetValues<string>()];
    if (type == "read") answer["messages"] = new JsonArray([.. seen.Select(static value => JsonValue.Create(value))]);
    if (body["msg_id"] is { } request)
    {
        answer["in_reply_to"] = (long)request;
        Send(sender, answer);
    }

    if (type != "broadcast" || !seen.Add((int)body["message"]!)) continue;
    foreach (var other in neighbours)
    {
        if (other != sender) Send(other, new JsonObject { ["type"] = "broadcast", ["message"] = (int)body["message"]! });
    }
}

void Send(string receiver, JsonObject body) =>
    Console.WriteLine(new JsonObject { ["src"] = self, ["dest"] = receiver, ["body"] = body }.ToJsonString());
