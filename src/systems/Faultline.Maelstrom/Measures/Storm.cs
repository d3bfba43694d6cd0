namespace Faultline.Maelstrom.Measures;

/// <summary>
/// Finds nodes that forward messages without end. Computing takes no virtual time, so nothing slows them down.
/// </summary>
/// <remarks>
/// Once the traffic is far above what operations and timers explain, a sample of it is searched for a message that
/// several nodes keep sending. The sample waits until then, because it has to parse each message.
/// </remarks>
/// <param name="nodes">The number of nodes.</param>
internal sealed class Storm(int nodes)
{
    /// <summary>
    /// For each pair of nodes: twice what a broadcast to all with acknowledgements takes, and 20 beats a second.
    /// </summary>
    private const int PerRequest = 4, PerSecond = 20;

    private const int SampleSize = 2_000, MaxNamed = 5;

    private readonly List<(string From, string Body)> _sample = [];
    private long _requests;
    private long _messages;

    /// <summary>The longest time that a node has run.</summary>
    private long _seconds;

    /// <summary>Fewer messages than this keep nobody waiting.</summary>
    private long _nextSample = 10_000;

    /// <summary>Counts a request of a client.</summary>
    public void AddRequest() => _requests++;

    /// <summary>Counts a message from one node to another.</summary>
    /// <returns>A sentence that names the nodes, once in a run; otherwise null.</returns>
    public string? Add(Envelope message, TimeSpan time)
    {
        _seconds = Math.Max(_seconds, time.Ticks / TimeSpan.TicksPerSecond);
        var explained = (long)nodes * nodes * ((PerRequest * _requests) + (PerSecond * _seconds));
        if (++_messages < Math.Max(_nextSample, explained)) return null;
        var body = message.Body();
        if (body["in_reply_to"] is not null) return null;
        body.Remove("msg_id");
        _sample.Add((message.From, Problem.Shorten(Json.Text(body))));
        if (_sample.Count < SampleSize) return null;

        var sentence = Conclude();
        _sample.Clear();
        _nextSample = sentence is null ? 2 * _messages : long.MaxValue;
        return sentence;
    }

    private string? Conclude()
    {
        // To send a message once to every other node is no repetition.
        var (body, senders) = _sample.GroupBy(static sent => sent.Body, static sent => sent.From)
            .Select(same =>
                (same.Key, Senders: same.CountBy(static from => from).Where(from => from.Value >= nodes).ToList()))
            .MaxBy(static same => same.Senders.Count);
        if (senders.Count < 2) return null;
        var names = senders.Select(static from => from.Key).Order(StringComparer.Ordinal).Take(MaxNamed);
        return $"{string.Join(", ", names)}{(senders.Count > MaxNamed ? " and others" : "")} keep sending {body} "
            + $"({Figures.Count(_messages)} messages for {Figures.Count(_requests, "request")}); "
            + "forward only what is new "
            + "to a node, or the run may never end";
    }
}
