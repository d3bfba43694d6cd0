using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Comparisons;

/// <summary>The situations of a comparison.</summary>
public enum SituationKind
{
    /// <summary>No faults.</summary>
    NoFault,

    /// <summary>The leader crashes and restarts later. Without a leader, the first node does.</summary>
    OneCrash,

    /// <summary>As many nodes crash as the system tolerates, including the leader.</summary>
    ManyCrashes,

    /// <summary>The leader, or the first node, lies in a different way for each seed.</summary>
    OneLiar,

    /// <summary>A minority of the nodes, including the leader, is cut off with half of the clients.</summary>
    Partition,

    /// <summary>A new node joins late. In systems with fixed members, a member returns with an empty disk instead.</summary>
    Newcomer,

    /// <summary>Faults chosen by the user.</summary>
    Chosen,
}

/// <summary>Creates the faults of a situation.</summary>
internal static class Situations
{
    /// <summary>The situations of a comparison with nodes in C#.</summary>
    public static IReadOnlyList<SituationKind> Usual { get; } =
    [
        SituationKind.NoFault, SituationKind.OneCrash, SituationKind.ManyCrashes, SituationKind.OneLiar, SituationKind.Partition,
        SituationKind.Newcomer,
    ];

    /// <summary>Gets the situations of a comparison, in display order.</summary>
    /// <remarks>Runs of programs take seconds: with faults of the user's choice, there are no others.</remarks>
    public static IReadOnlyList<SituationKind> Of(IReadOnlyList<ComparedSystem> systems, ComparisonRequest request)
    {
        SituationKind[] chosen = request.Faults is null ? [] : [SituationKind.Chosen];
        if (!systems.All(static system => system.Settings.HasPrograms)) return [.. Usual, .. chosen];
        return [SituationKind.NoFault, .. chosen.Length > 0 ? chosen : [SituationKind.OneCrash, SituationKind.Partition]];
    }

    /// <summary>Gets the situation whose results are kept over time, for a chart.</summary>
    public static SituationKind Drawn(IReadOnlyList<SituationKind> situations) =>
        situations.Contains(SituationKind.Partition) ? SituationKind.Partition : SituationKind.Chosen;

    /// <summary>The reason why a system cannot be in a situation; null if it can.</summary>
    public static string? Validate(ComparedSystem compared, SituationKind situation)
    {
        var tolerance = compared.Tolerance;
        return situation switch
        {
            SituationKind.OneLiar when compared.Settings.HasPrograms => "not supported",
            SituationKind.ManyCrashes when tolerance.LostNodes == 0 => "f is 0",
            SituationKind.Newcomer when !compared.System.IsOpen && tolerance.DamagedDisks == 0 => "not supported",
            SituationKind.Partition when compared.Setup.Hosts is { Nodes.Count: 1, Clients.Count: 0 } => "nobody to cut off",
            _ => null,
        };
    }

    /// <summary>The faults.</summary>
    /// <param name="compared">The system.</param>
    /// <param name="situation">The situation; not the one that is drawn.</param>
    /// <param name="leader">The leader at the start of the situation.</param>
    /// <param name="place">The seed's place among the seeds, from 0.</param>
    public static FaultPlan Plan(ComparedSystem compared, SituationKind situation, NodeId leader, int place)
    {
        var (start, end) = compared.Window;
        var nodes = compared.Setup.Cluster.Nodes;
        NodeId[] leaderFirst = [leader, .. nodes.Where(node => node != leader)];
        Fault[] faults = situation switch
        {
            SituationKind.NoFault => [],
            SituationKind.OneCrash => [new CrashFault { Start = start, End = end, Nodes = [leader] }],
            SituationKind.ManyCrashes =>
                [new CrashFault { Start = start, End = end, Nodes = leaderFirst[..Math.Min(nodes.Count, compared.Tolerance.LostNodes)] }],
            SituationKind.OneLiar => [Lie(compared, leaderFirst, start, end, place)],
            SituationKind.Partition => [Cut(compared, leaderFirst, start, end)],
            SituationKind.Newcomer when compared.System.IsOpen =>
                [new AbsentFault { Start = TimeSpan.Zero, End = end, Nodes = [leaderFirst[^1]] }],
            SituationKind.Newcomer => [new DiskLossFault { Start = start, End = end, Nodes = [leaderFirst[^1]] }],
            _ => throw new ArgumentOutOfRangeException(nameof(situation)),
        };
        return new FaultPlan(faults);
    }

    private static Fault Lie(ComparedSystem compared, NodeId[] leaderFirst, TimeSpan start, TimeSpan end, int place)
    {
        NodeId[] liar = [leaderFirst[0]];
        NodeId[] others = [.. leaderFirst.Skip(1), .. compared.Setup.Hosts.Clients];
        return (place % 5) switch
        {
            1 when others.Length > 0 => new EquivocationFault
            {
                Start = start,
                End = end,
                Nodes = liar,
                Chance = Chance.Always,
                Towards = [.. others.Where((_, index) => index % 2 == 0)],
            },
            2 => new AlterFault { Start = start, End = end, Nodes = liar, Chance = Chance.Percent(50) },
            3 => new SilentFault { Start = start, End = end, Nodes = liar },
            4 => new HeldBackFault
            {
                Start = start,
                End = end,
                Nodes = liar,
                Delay = TimeSpan.FromMilliseconds(300) * compared.System.FaultTimeScale,
            },
            _ => new WrongComputationFault { Start = start, End = end, Nodes = liar, Chance = Chance.Always },
        };
    }

    private static PartitionFault Cut(ComparedSystem compared, NodeId[] leaderFirst, TimeSpan start, TimeSpan end)
    {
        // The smaller side has the leader; a single server is cut off from half of its users.
        var smaller = Math.Max(1, (leaderFirst.Length - 1) / 2);
        var clients = compared.Setup.Hosts.Clients;
        return new PartitionFault
        {
            Start = start,
            End = end,
            Side = [.. leaderFirst[..smaller], .. clients.Where((_, index) => index % 2 == 0)],
            Other = [.. leaderFirst[smaller..], .. clients.Where((_, index) => index % 2 == 1)],
        };
    }
}
