using System.Text.Json.Nodes;
using Faultline.Model.Operations;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Pbft = Faultline.Systems.Pbft;

namespace Faultline.Web.Runs;

/// <summary>Follows the messages of a whole run for one picture of a lesson.</summary>
internal abstract class MessageWatch : WorldObserver
{
    /// <summary>The maximum number of rows in the result. Later ones are left out.</summary>
    protected const int MaxRows = 20_000;

    public override bool WantsTrace => true;

    /// <summary>The result.</summary>
    public abstract JsonObject ToJson();
}

/// <summary>Notes when a host hears from other nodes.</summary>
/// <param name="host">The name of the host.</param>
internal sealed class HearingWatch(string host) : MessageWatch
{
    private readonly List<JsonArray> _heard = [];

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry is not { Kind: TraceKind.Arrived, Peer.IsClient: false } || _heard.Count == MaxRows) return;
        if (entry.Host.ToString() == host) _heard.Add(new JsonArray(entry.Time.TotalSeconds, entry.Peer.ToString()));
    }

    public override JsonObject ToJson() => new() { ["heard"] = new JsonArray([.. _heard]) };
}

/// <summary>Notes what each node has replied to a read, and what the client took.</summary>
internal sealed class ReplyWatch : MessageWatch
{
    private readonly List<Poll> _polls = [];
    private readonly Dictionary<NodeId, Poll> _latest = [];

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry is { Kind: TraceKind.Requested, What: var operation })
        {
            if (operation is KvGet) Begin(new Poll(entry.Host));
            else _latest.Remove(entry.Host);
        }

        if (!_latest.TryGetValue(entry.Host, out var poll)) return;
        switch (entry.Kind, entry.What)
        {
            // A client that asks again keeps the replies to the same request, until others replace them.
            case (TraceKind.Sent, Pbft.Request request):
                if (poll.HasNews) poll = Begin(new Poll(entry.Host) { Said = new(poll.Said), Request = poll.Request });
                if (poll.Request != request.Timestamp) poll.Said.Clear();
                poll.Request = request.Timestamp;
                break;
            case (TraceKind.Arrived, Pbft.Reply reply) when reply.Timestamp == poll.Request:
                poll.Hear(entry, reply.Result);
                break;
            case (TraceKind.Arrived, Systems.Sessions.Reply { Outcome: KvResult result }):
                poll.Hear(entry, result);
                break;
            case (TraceKind.Answered, KvResult taken):
                (poll.Taken, poll.Time) = (AnswersJson.Said(taken), entry.Time);
                break;
        }
    }

    public override JsonObject ToJson() => new()
    {
        ["polls"] = new JsonArray([.. _polls.Where(static poll => poll.HasNews).OrderBy(static poll => poll.Time)
            .Select(static poll => poll.ToJson())]),
    };

    private Poll Begin(Poll poll)
    {
        if (_polls.Count < MaxRows) _polls.Add(poll);
        return _latest[poll.Client] = poll;
    }

    /// <summary>The replies that a client has after it has asked once.</summary>
    private sealed record Poll(NodeId Client)
    {
        public OrderedDictionary<NodeId, string> Said { get; init; } = [];

        public long Request { get; set; }

        public TimeSpan Time { get; set; }

        public string? Taken { get; set; }

        public bool HasNews { get; private set; }

        /// <summary>A reply after the decision is shown too, but replaces none that the decision rests on.</summary>
        public void Hear(in TraceEntry entry, KvResult result)
        {
            HasNews = true;
            if (Taken is null) (Said[entry.Peer], Time) = (AnswersJson.Said(result), entry.Time);
            else Said.TryAdd(entry.Peer, AnswersJson.Said(result));
        }

        public JsonObject ToJson() => new()
        {
            ["time"] = Time.TotalSeconds,
            ["client"] = Client.ToString(),
            ["said"] = new JsonObject(Said.Select(
                static one => KeyValuePair.Create(one.Key.ToString(), (JsonNode?)Printable.Line(one.Value)))),
            ["taken"] = Taken is null ? null : Printable.Line(Taken),
        };
    }
}
