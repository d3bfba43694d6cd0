using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Cap;

/// <summary>The load and the partition to measure.</summary>
/// <param name="Subjects">The systems. Default: <see cref="Usual"/>.</param>
public sealed record CapRequest(IReadOnlyList<SystemVariant> Subjects)
{
    /// <summary>The maximum number of systems.</summary>
    public const int MaxSubjects = 8;

    private static readonly TimeSpan MinPartition = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxPartition = TimeSpan.FromMinutes(10);

    /// <summary>A leader store, quorum stores with different N, R and W, and a primary with asynchronous backups.</summary>
    public static IReadOnlyList<SystemVariant> Usual { get; } =
    [
        .. new[]
        {
            "kv-paxos", "kv-quorum:r=2,w=2", "kv-quorum:quorum=sloppy,r=2,w=2", "kv-quorum:quorum=sloppy,r=1,w=1", "kv-crdt", "kv-async",
        }.Select(SystemVariant.Parse),
    ];

    /// <summary>The number of nodes; the smaller side of the partition has fewer than half of them. Default: 5.</summary>
    public int Nodes { get; init; } = 5;

    /// <summary>The number of users, half of them on each side. Default: 16.</summary>
    public int Clients { get; init; } = 16;

    /// <summary>Operations per second of all users. Default: 400.</summary>
    public int Rate { get; init; } = 400;

    /// <summary>The duration of the partition. Default: 20 s.</summary>
    public TimeSpan Partition { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The random seed. Default: 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>The time of the first operation, by which every system has started.</summary>
    internal static TimeSpan First { get; } = TimeSpan.FromSeconds(2);

    /// <summary>The time at which the partition begins.</summary>
    internal static TimeSpan Cut { get; } = TimeSpan.FromSeconds(12);

    internal TimeSpan Healed => Cut + Partition;

    /// <summary>The end of the run.</summary>
    internal TimeSpan End => Healed + TimeSpan.FromSeconds(15);

    /// <summary>Whether a user, counted from 0, is on the side with fewer nodes.</summary>
    internal static bool IsInMinority(int client) => client % 2 == 0;

    internal void Validate()
    {
        if (Subjects.Count is < 1 or > MaxSubjects) throw new BadInputException($"give 1 to {MaxSubjects} systems, not {Subjects.Count}");
        if (Subjects.GroupBy(static subject => subject.ToString()).FirstOrDefault(static same => same.Count() > 1) is { } twice)
            throw new BadInputException($"{twice.Key} is listed twice: name different systems or options");
        if (Nodes is < 3 or > 99)
            throw new BadInputException($"--nodes cannot be {Nodes}: a partition with a majority needs 3 to 99 nodes");
        if (Clients is < 2 or > RunSetup.MaxClients)
            throw new BadInputException($"--clients cannot be {Clients}: give 2 to {RunSetup.MaxClients}, so that both sides have users");
        if (Rate is < 1 or > 10_000) throw new BadInputException($"--rate cannot be {Rate}: give 1 to 10000 operations per second");
        if (Partition < MinPartition || Partition > MaxPartition)
        {
            throw new BadInputException(
                $"--for cannot be \"{Duration.Format(Partition)}\": a partition lasts {Duration.Format(MinPartition)} to "
                + $"{Duration.Format(MaxPartition)}");
        }
    }
}
