namespace Faultline.Systems.Quorum;

/// <summary>The reads that a node coordinates: all replicas are asked, and the client gets the merged versions of the first R.</summary>
/// <remarks>
/// Outdated replicas are sent the missing versions (read repair). For an atomic register, W replicas must have the result before the client
/// gets it, or a later read could return an older one (Attiya, Bar-Noy and Dolev, 1995).
/// </remarks>
internal sealed class Reads(QuorumSettings settings, ReplicaStore store, Ring ring, Peers peers, Outbox outbox)
{
    /// <summary>The time limit for replicas' answers.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly Dictionary<long, Read> _open = [];
    private readonly Due<long> _patience = new(new TimerKind("missing answers"), settings.Patience);
    private readonly Due<long> _end = new(new TimerKind("end of read"), Timeout);

    public void Start(NodeContext context, NodeId client, ReadKey asked, long request)
    {
        var read = new Read(client, asked, store.Find(asked.Key)?.Place ?? ring.PlaceOf(Ring.HashOf(asked.Key)));
        if (!settings.IsSloppy && read.Place.Home.Count(node => peers.IsUp(context, node)) < asked.Replicas)
        {
            context.Send(client, new Refused(asked.Sequence, Refusal.TooFewReplicas, IsCertain: true));
            return;
        }

        _open.Add(request, read);
        if (settings.IsSloppy) _patience.Add(context, request);
        _end.Add(context, request);
        foreach (var replica in read.Place.Home)
            if (!settings.IsSloppy || peers.IsUp(context, replica))
                Ask(context, read, request, replica);
        if (settings.IsSloppy) AskOthers(context, read, request, read.Place.Home.Length - read.Asked.Count);
    }

    public void OnFetched(NodeContext context, NodeId from, Fetched fetched)
    {
        if (!_open.TryGetValue(fetched.Request, out var read) || read.Answers.Exists(answer => answer.From == from)) return;
        read.Answers.Add((from, fetched.Versions));
        if (read.Answers.Count == read.Request.Replicas) Complete(context, read, fetched.Request);
        else if (!read.IsAnswered && read.Found is not null) CountWriteBack(context, read, from, fetched.Versions.Newest?.Stamp);
        if (read.IsAnswered && read.Answers.Count == read.Asked.Count) End(context, read, fetched.Request);
    }

    /// <summary>Handles the acknowledgement of a write-back.</summary>
    public bool OnStored(NodeContext context, NodeId from, long request)
    {
        if (!_open.TryGetValue(request, out var read)) return false;
        if (read.Found?.Newest is { } newest) CountWriteBack(context, read, from, newest.Stamp);
        return true;
    }

    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (_patience.Owns(timer))
        {
            foreach (var request in _patience.Take(context))
                if (_open.TryGetValue(request, out var read) && read.Answers.Count < read.Request.Replicas)
                    AskRest(context, read, request);
            return true;
        }

        if (!_end.Owns(timer)) return false;
        foreach (var request in _end.Take(context))
            if (_open.TryGetValue(request, out var read))
                End(context, read, request);
        return true;
    }

    private void Ask(NodeContext context, Read read, long request, NodeId node)
    {
        Invariant.Holds(settings.IsSloppy || read.Place.IsHome(node), $"a strict read asks only its key's replicas: not {node}");
        read.Asked.Add(node);
        outbox.Send(context, node, new Fetch(request, read.Request.Key));
    }

    private void AskOthers(NodeContext context, Read read, long request, int count)
    {
        while (count-- > 0 && peers.FindSpare(context, read.Place, read.Asked) is { } spare) Ask(context, read, request, spare);
    }

    /// <summary>Asks the remaining nodes, because too few have answered in time. A node may count as down and still be up.</summary>
    private void AskRest(NodeContext context, Read read, long request)
    {
        foreach (var node in read.Place.Order)
            if (!read.Asked.Contains(node))
                Ask(context, read, request, node);
    }

    private void Complete(NodeContext context, Read read, long request)
    {
        var found = read.Found = MergeAnswers(read);
        if (!read.Request.WritesBack || found.Newest is not { } newest || settings.Mistake == QuorumMistake.NoWriteBack)
        {
            Answer(context, read);
            return;
        }

        foreach (var (from, versions) in read.Answers) CountWriteBack(context, read, from, versions.Newest?.Stamp);
        if (read.IsAnswered) return;
        foreach (var replica in read.Place.Home)
            if (!read.Has.Contains(replica))
                outbox.Store(replica, new StoreItem(request, read.Request.Key, found, default), isAwaited: true);
    }

    /// <summary>Counts the replicas that have the result, until there are enough.</summary>
    private void CountWriteBack(NodeContext context, Read read, NodeId node, Stamp? stamp)
    {
        if (read.IsAnswered || stamp != read.Found!.Newest?.Stamp || read.Has.Contains(node)) return;
        read.Has.Add(node);
        if (read.Has.Count >= settings.WriteQuorum) Answer(context, read);
    }

    private void Answer(NodeContext context, Read read)
    {
        Invariant.Holds(!read.IsAnswered, $"a read has one result: that of {read.Client} gets a second");
        Invariant.Holds(
            read.Answers.Count >= read.Request.Replicas, $"a read waits for R replicas: {read.Answers.Count} of {read.Request.Replicas}");
        read.IsAnswered = true;
        context.Send(read.Client, new KeyRead(read.Request.Sequence, read.Found!, store.Mark));
    }

    private void End(NodeContext context, Read read, long request)
    {
        _open.Remove(request);
        if (!read.IsAnswered) context.Send(read.Client, new Refused(read.Request.Sequence, Refusal.TooFewReplicas, IsCertain: true));
        if (!settings.ReadRepair || settings.Mistake == QuorumMistake.NoRepair || read.Answers.Count < 2) return;
        var first = read.Answers[0].Versions.Digest;
        if (read.Answers.TrueForAll(answer => answer.Versions.Digest == first)) return;
        var all = MergeAnswers(read);
        foreach (var (from, versions) in read.Answers)
            if (versions.Digest != all.Digest && read.Place.IsHome(from))
                outbox.Store(from, new StoreItem(0, read.Request.Key, all, default));
    }

    private KeyVersions MergeAnswers(Read read)
    {
        var all = KeyVersions.None;
        foreach (var (_, versions) in read.Answers) all = settings.KeepsSiblings ? all.Merge(versions) : all.MergeLatest(versions);
        return all;
    }

    private sealed class Read(NodeId client, ReadKey asked, Placement place)
    {
        public NodeId Client => client;

        public ReadKey Request => asked;

        public Placement Place => place;

        public bool IsAnswered { get; set; }

        /// <summary>The result for the client; null until enough replicas have answered.</summary>
        public KeyVersions? Found { get; set; }

        public List<NodeId> Asked { get; } = [];

        public List<(NodeId From, KeyVersions Versions)> Answers { get; } = [];

        /// <summary>The replicas that are known to have the result, for an atomic register.</summary>
        public List<NodeId> Has { get; } = [];
    }
}
