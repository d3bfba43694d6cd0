using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

/// <summary>A message that the node has received.</summary>
internal sealed record Message(string Src, JsonObject Body);

/// <summary>Messages and timers; see nodes.md. Handlers and timers run one at a time, so they need no locks.</summary>
internal sealed class Node
{
    private readonly Dictionary<string, Action<Message>> _handlers = new() { ["init"] = _ => { } };
    private readonly StreamWriter _output = new(Console.OpenStandardOutput(), bufferSize: 65536);
    private readonly object _turn = new();

    public string Id { get; private set; } = "";

    public List<string> Nodes { get; } = [];

    public List<string> Peers { get; } = [];

    /// <summary>Makes the creation, renaming and removal of the directory's files durable.</summary>
    public static void SyncDirectory(string path = ".")
    {
        var directory = open(path, 0);
        if (directory < 0 || fsync(directory) < 0 || close(directory) < 0)
            throw new IOException($"{path} cannot be fsynced");
    }

    /// <summary>Registers the handler for a type. That of "init" runs at each start, and does not reply.</summary>
    public void On(string type, Action<Message> handler) => _handlers[type] = handler;

    public void Send(string dest, JsonObject body)
    {
        _output.WriteLine($$"""{"src":"{{Id}}","dest":"{{dest}}","body":{{body.ToJsonString()}}}""");
        _output.Flush();
    }

    public void Reply(Message request, JsonObject body)
    {
        body["in_reply_to"] = request.Body["msg_id"]?.DeepClone();
        Send(request.Src, body);
    }

    /// <summary>It returns no task, so that an exception in the action ends the node and is seen.</summary>
    public async void After(TimeSpan delay, Action action)
    {
        await Task.Delay(delay).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_turn) action();
    }

    public void Every(TimeSpan interval, Action action) => After(interval, () =>
    {
        action();
        Every(interval, action);
    });

    public void Run()
    {
        using var input = new StreamReader(Console.OpenStandardInput(), bufferSize: 65536);
        while (input.ReadLine() is { } line)
        {
            var envelope = JsonNode.Parse(line)!;
            lock (_turn) Receive(new Message((string)envelope["src"]!, envelope["body"]!.AsObject()));
        }
    }

    private void Receive(Message message)
    {
        var type = (string)message.Body["type"]!;
        if (!_handlers.TryGetValue(type, out var handler))
            throw new InvalidOperationException($"no handler for messages of the type {type}");
        if (type == "init")
        {
            Id = (string)message.Body["node_id"]!;
            Nodes.AddRange(message.Body["node_ids"]!.AsArray().Select(name => (string)name!));
            Peers.AddRange(Nodes.Where(other => other != Id));
        }

        handler(message);
        if (type == "init") Reply(message, new() { ["type"] = "init_ok" });
    }

    // .NET cannot open a directory.
    [DllImport("libc")]
    private static extern int open(string path, int flags);

    [DllImport("libc")]
    private static extern int fsync(int descriptor);

    [DllImport("libc")]
    private static extern int close(int descriptor);
}
