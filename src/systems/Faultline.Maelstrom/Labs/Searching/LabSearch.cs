namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>The search of a solution under one workload: a survey, and then episodes aimed at what it shows.</summary>
/// <param name="Workload">The requests and the rules.</param>
/// <param name="CreateClients">Creates the clients of a run.</param>
/// <param name="Parts">The kinds of episodes, the cheapest first.</param>
internal sealed record LabSearch(
    LabWorkload Workload, Func<Schedule, Clients> CreateClients, IReadOnlyList<SearchPart> Parts)
{
    /// <summary>Heartbeats cost time, and count towards the limit of messages in a run.</summary>
    private static readonly TimeSpan LongestRestlessRun = TimeSpan.FromSeconds(60);

    /// <summary>Of a restless solution, one duel in so many is repeated slowly.</summary>
    private const int SlowShare = 8;

    /// <summary>Writes a run without faults in which each node gets a change, and returns these changes.</summary>
    public (SearchRun Run, IReadOnlyList<(TimeSpan Time, NodeId Node)> Changes) WriteSurvey(ulong seed)
    {
        var (run, clients) = Begin(Parts[0].Nodes, Prng.Stream(seed, $"survey of {Workload.Name}"));
        var changes = new List<(TimeSpan, NodeId)>();
        foreach (var node in run.Nodes)
        {
            clients.Prepare([node]);
            changes.Add((run.Now, node));
            clients.Change(node);
            run.Wait((int)Conduct.Reaction.TotalMilliseconds);
        }

        run.Settle();
        clients.Look(run.Nodes[0]);
        return (new SearchRun(run, Episodes: []), changes);
    }

    /// <summary>Writes the runs. Each has many episodes, because starting the nodes costs more than one.</summary>
    public IEnumerable<SearchRun> WriteRuns(Conduct conduct, ulong seed)
    {
        foreach (var (index, part) in Parts.Index())
        {
            var random = Prng.Stream(seed, $"search of {Workload.Name}", index);
            var episodes = new Queue<Episode>(Choose(part, conduct, random));
            while (episodes.Count > 0) yield return WriteRun(part.Nodes, episodes, conduct, random);
        }
    }

    private static IEnumerable<Episode> Choose(SearchPart part, Conduct conduct, Prng random)
    {
        Episode[] all = [.. part.Episodes(conduct)];
        random.Shuffle<Episode>(all);
        foreach (var (index, episode) in all.Take(part.Most).Index())
        {
            yield return episode;
            if (conduct.IsRestless && index % SlowShare == 0 && episode is Duel duel)
                yield return duel with { IsSlow = true };
        }
    }

    private SearchRun WriteRun(int nodes, Queue<Episode> episodes, Conduct conduct, Prng random)
    {
        var (run, clients) = Begin(nodes, random);
        var starts = new List<TimeSpan>();
        while (episodes.Count > 0 && !clients.IsFull && !(conduct.IsRestless && run.Now > LongestRestlessRun))
        {
            starts.Add(run.Now);
            episodes.Dequeue().Write(run, clients, conduct);
        }

        clients.Finish();
        return new SearchRun(run, starts);
    }

    private (Schedule Run, Clients Clients) Begin(int nodes, Prng random)
    {
        var run = new Schedule(Workload, nodes, (ulong)random.Below(int.MaxValue), "search");
        var clients = CreateClients(run);
        run.Wait(1_000);
        clients.Begin();
        return (run, clients);
    }
}

/// <summary>One kind of episodes in a search.</summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Most">The maximum number of episodes. If the solution has more, the seed chooses.</param>
/// <param name="Episodes">Lists all episodes of this kind for a solution.</param>
internal sealed record SearchPart(int Nodes, int Most, Func<Conduct, IEnumerable<Episode>> Episodes)
{
    /// <summary>The parts for a lab whose nodes never go down.</summary>
    public static IReadOnlyList<SearchPart> WithoutOutages { get; } =
    [
        new(Nodes: 3, Most: 60, Duels.Plain), new(Nodes: 3, Most: 24, Duels.Twisted),
        new(Nodes: 5, Most: 24, Duels.Twisted),
    ];
}

/// <summary>A few requests and faults that try one order of a solution's steps.</summary>
internal abstract record Episode
{
    public abstract void Write(Schedule run, Clients clients, Conduct conduct);
}

/// <summary>The requests and faults of a run, and the time at which each of its episodes begins.</summary>
internal sealed record SearchRun(Schedule Schedule, IReadOnlyList<TimeSpan> Episodes);
