using Faultline.Systems.Sessions;

namespace Faultline.Systems.Central;

/// <summary>A request that waits for the server.</summary>
/// <param name="Client">The client.</param>
/// <param name="Message">The request.</param>
/// <param name="CameAt">The time of arrival, by the server's monotonic clock.</param>
internal sealed record WaitingRequest(NodeId Client, ClientMessage Message, long CameAt);

/// <summary>Decides which requests may wait for the server, and which one is next.</summary>
internal abstract class Admission
{
    /// <summary>The options as users see them.</summary>
    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("work", "0", "processing time per request in milliseconds"),
        new("admission", "unbounded",
            "admission control: no limit, a maximum queue length, a maximum time in the queue, or a queue per client",
            "unbounded", "shed", "deadline", "per-client"),
        new("queue", "32", "with admission=shed: maximum queue length; further requests are refused as busy"),
        new("patience", "300", "with admission=deadline: maximum time in the queue in milliseconds; older requests are dropped"),
        new("per-client", "1", "with admission=per-client: maximum queue length per client; clients are served in turn"),
    ];

    /// <summary>The number of requests that wait.</summary>
    public abstract int Count { get; }

    /// <summary>Creates the policy from the options.</summary>
    /// <exception cref="ArgumentException">The options do not fit together; the message is for the user.</exception>
    public static Admission From(SystemOptions options)
    {
        if (options["admission"] != "unbounded" && options.Number("work") == 0)
            throw new ArgumentException("option admission needs option work above 0: where work takes no time nobody waits");
        return options["admission"] switch
        {
            "shed" => new OneQueue(options.Number("queue", 1), TimeSpan.MaxValue),
            "deadline" => new OneQueue(int.MaxValue, options.Milliseconds("patience", 1)),
            "per-client" => new TurnsOfClients(options.Number("per-client", 1)),
            _ => new OneQueue(int.MaxValue, TimeSpan.MaxValue),
        };
    }

    /// <summary>Queues a request; false if there is no room for it, and its client must be told.</summary>
    public abstract bool TryAdmit(WaitingRequest request);

    /// <summary>The next request that is worth working on, or null if none waits.</summary>
    public abstract WaitingRequest? Next(LocalClock clock);

    /// <summary>
    /// First come, first served, with a bounded queue. Requests that have waited for so long that their client has retried or gone are
    /// dropped.
    /// </summary>
    private sealed class OneQueue(int bound, TimeSpan patience) : Admission
    {
        private readonly Queue<WaitingRequest> _waiting = new();

        public override int Count => _waiting.Count;

        public override bool TryAdmit(WaitingRequest request)
        {
            if (_waiting.Count >= bound) return false;
            _waiting.Enqueue(request);
            return true;
        }

        public override WaitingRequest? Next(LocalClock clock)
        {
            while (_waiting.TryDequeue(out var next))
                if (clock.GetElapsedTime(next.CameAt) <= patience)
                    return next;
            return null;
        }
    }

    /// <summary>
    /// Each client has a short queue of its own, and the queues take turns: clients that ask more get no more (Nagle, RFC 970).
    /// </summary>
    private sealed class TurnsOfClients(int bound) : Admission
    {
        private readonly Dictionary<NodeId, Queue<WaitingRequest>> _lines = [];
        private readonly Queue<NodeId> _turns = new();

        public override int Count => _turns.Sum(client => _lines[client].Count);

        public override bool TryAdmit(WaitingRequest request)
        {
            if (!_lines.TryGetValue(request.Client, out var line)) _lines.Add(request.Client, line = new Queue<WaitingRequest>());
            if (line.Count >= bound) return false;
            if (line.Count == 0) _turns.Enqueue(request.Client);
            line.Enqueue(request);
            return true;
        }

        public override WaitingRequest? Next(LocalClock clock)
        {
            Invariant.Holds(_turns.Count == _lines.Count, $"each waiting client has one turn: {_turns.Count} for {_lines.Count} clients");
            if (!_turns.TryDequeue(out var client)) return null;
            var line = _lines[client];
            var next = line.Dequeue();
            if (line.Count > 0) _turns.Enqueue(client);
            else _lines.Remove(client);
            return next;
        }
    }
}
