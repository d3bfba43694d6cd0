using System.Runtime.CompilerServices;
using Faultline.Checking.Transactions;
using Faultline.Maelstrom.Labs;
using Faultline.Maelstrom.Measures;
using Faultline.Maelstrom.Workloads;
using Faultline.Programs;
using Faultline.Programs.Lines;

namespace Faultline.Maelstrom;

/// <summary>Nodes in any language, which read and write lines of JSON: Maelstrom's protocol and workloads in virtual time.</summary>
public sealed class MaelstromSystem : SystemDefinition, ILinePrograms
{
    /// <summary>The option with the program that is a node, and its arguments.</summary>
    public const string Program = "program";

    /// <summary>The option with the folder in which the program starts.</summary>
    public const string Folder = "folder";

    /// <summary>The option with the name of the workload.</summary>
    public const string WorkloadName = "workload";

    /// <summary>The option with the neighbours that programs are told for <c>broadcast</c>.</summary>
    public const string Topology = "topology";

    /// <summary>The option with the names of the nodes.</summary>
    public const string Names = "names";

    /// <summary>The option with the number of keys that clients use at a time.</summary>
    public const string Keys = "keys";

    /// <summary>The option with the most operations of a transaction.</summary>
    public const string TransactionLength = "transaction-length";

    /// <summary>The option with the most writes of a key, before another one takes its place.</summary>
    public const string WritesPerKey = "writes-per-key";

    /// <summary>The option with the time that a message to or from a service takes.</summary>
    public const string ServiceLatency = "service-latency";

    /// <summary>The option with the time that a client waits for an answer.</summary>
    public const string Timeout = "timeout";

    /// <summary>The option that says whether reads of <c>broadcast</c> and <c>g-set</c> reach a node at once, or queue.</summary>
    public const string Reads = "reads";

    /// <summary>The value of <see cref="Reads"/> for reads that wait for the node's next message, as in the original.</summary>
    public const string QueuedReads = "queued";

    /// <summary>The option with the isolation that transactions must have.</summary>
    public const string Isolation = "isolation";

    /// <summary>The option with the most messages that nodes may exchange for each operation.</summary>
    public const string MaxMessages = "max-messages";

    /// <summary>The option with the memory that each process may use.</summary>
    public const string Memory = "memory";

    /// <summary>The option with the share of operations that must succeed.</summary>
    public const string Available = "availability";

    /// <summary>The option with the longest median time until a value of <c>broadcast</c> or <c>g-set</c> has reached everybody.</summary>
    public const string MaxMedian = "max-median";

    /// <summary>The option with the longest time until such a value has reached everybody.</summary>
    public const string MaxLatency = "max-latency";

    /// <summary>The option that says whether programs run in virtual time or in real time.</summary>
    public const string Time = "time";

    /// <summary>The value of <see cref="Time"/> for virtual time.</summary>
    public const string VirtualTime = "virtual";

    /// <summary>The value of <see cref="Time"/> for real time.</summary>
    public const string RealTime = "real";

    private static readonly ConditionalWeakTable<Cluster, Surroundings> Shared = [];

    private static readonly MaelstromWorkload[] AllWorkloads =
        [.. MaelstromWorkload.All, .. Lab.All.SelectMany(static lab => lab.Workloads)];

    /// <summary>The names of the workloads.</summary>
    public static IReadOnlyList<string> Workloads { get; } = [.. MaelstromWorkload.All.Select(static workload => workload.Name)];

    /// <summary>The names of the isolation levels that transactions can have.</summary>
    public static IReadOnlyList<string> IsolationNames { get; } = [.. IsolationLevels.All.Select(IsolationLevels.NameOf)];

    /// <summary>Gets the time at the end of a run in which clients ask nothing, until each reads once more.</summary>
    /// <param name="workload">The name of the workload.</param>
    /// <returns>The time; zero for a workload without such a reading.</returns>
    public static TimeSpan SettlingOf(string workload) => WorkloadOf(workload).Settling;

    /// <summary>The names of the topologies.</summary>
    public static IReadOnlyList<string> Topologies { get; } = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"];

    public override string Name => "maelstrom";

    public override string Summary => "programs in any language that exchange lines of JSON, as in Maelstrom";

    public override string Source => "Kingsbury: Maelstrom";

    public override decimal DefaultRate => 5;

    public override TimeSpan DefaultDuration => TimeSpan.FromMinutes(1);

    public override bool HasLocalClients => true;

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        new(WorkloadName, "broadcast", "workload to generate and check",
            [.. AllWorkloads.Select(static workload => workload.Name)]),
        new(Program, "", "program to run as a node, with its arguments") { IsText = true },
        new(Folder, "", "working directory of the program; empty for the current one") { IsText = true },
        new(Topology, "grid", "topology that nodes receive in the broadcast workload", Topologies),
        new(Isolation, "strict-serializable", "isolation levels to check, separated by commas") { IsText = true },
        new(Names, "", "node names, separated by commas; empty for n1, n2 and so on") { IsText = true },
        new(Keys, "0", "number of active keys in the kafka and transaction workloads; 0 for the default"),
        new(TransactionLength, "4", "maximum number of operations per transaction"),
        new(WritesPerKey, "16", "maximum number of transactional writes to a key before a new key replaces it"),
        new(MaxMessages, "0", "maximum number of messages between nodes per operation; 0 for no limit"),
        new(Available, "", "percentage of operations that must succeed; empty for no minimum") { IsText = true },
        new(Memory, "0", "memory limit of each process in MB; 0 for no limit"),
        new(MaxMedian, "0", "maximum median time for a value to reach all nodes, in milliseconds; 0 for no limit"),
        new(MaxLatency, "0", "maximum time for a value to reach all nodes, in milliseconds; 0 for no limit"),
        new(Time, VirtualTime, "clock of the programs; a run in real time is not reproducible", VirtualTime, RealTime),
        new(ServiceLatency, "1", "latency of messages to and from services in milliseconds"),
        new(Timeout, "5000", "client timeout in milliseconds"),
        new(Reads, "at-once", "whether reads of sets wait for a node's next message, up to service-latency", "at-once", QueuedReads),
    ];

    public override MessageCodec Codec { get; } = MessageCodec.For<Envelope>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var ofWorkload = WorkloadOf(cluster).Guarantees(cluster.Options);
        if (IsLab(cluster)) return ofWorkload;
        return
        [
            .. ofWorkload, Traffic.Guarantee(cluster.Options.Number(MaxMessages)),
            Availability.Answers, .. Availability.Guarantees(cluster.Options[Available]), Problem.Protocol,
        ];
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var (names, shared) = (NamesOf(cluster), SharedIn(cluster));
        return new MaelstromNode(
            names, shared,
            WorkloadOf(cluster).Name == "broadcast" ? names.Neighbours(cluster.Options[Topology]) : null,
            cluster.Options.Milliseconds(ServiceLatency),
            cluster.Options[Reads] == QueuedReads && WorkloadOf(cluster) is SetWorkload ? shared.Arrivals : null);
    }

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        var workload = WorkloadOf(cluster);
        return new MaelstromClient(
            NamesOf(cluster), workload, workload.Talk(cluster.Options), ServerOf(cluster, self), SharedIn(cluster),
            TimeSpan.FromMilliseconds(cluster.Options.Number(Timeout, 1)));
    }

    public override Workload CreateWorkload(Cluster cluster) => WorkloadOf(cluster).Create(cluster.Options);

    /// <inheritdoc/>
    public ProgramOptions ProgramOf(Cluster cluster, NodeId node)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var words = Split(cluster.Options[Program]);
        if (words.Count == 0)
            throw new ProgramException("maelstrom needs a program: write `--bin ./node`, or `--set program=./node`");
        var folder = cluster.Options[Folder];
        return new ProgramOptions(words[0])
        {
            Arguments = [.. words.Skip(1)],
            Environment = RunsInRealTime(cluster) ? ProgramOptions.ShellVariables : ProgramOptions.InheritedVariables,
            Folder = folder.Length == 0 ? Environment.CurrentDirectory : folder,
            Memory = cluster.Options.Number(Memory),

            // The node of a lab starts in an empty directory below its code.
            ScriptFolder = IsLab(cluster) && Path.IsPathRooted(folder) ? Path.GetDirectoryName(folder) : null,
        };
    }

    /// <inheritdoc/>
    public bool RunsInRealTime(Cluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return cluster.Options[Time] == RealTime;
    }

    /// <summary>Gets the node that a client asks.</summary>
    /// <param name="cluster">The nodes and clients.</param>
    /// <param name="client">The client.</param>
    /// <returns>The node.</returns>
    public static NodeId ServerOf(Cluster cluster, NodeId client)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return cluster.Nodes[(-client.Number - 1) % cluster.Nodes.Count];
    }

    private static IReadOnlyList<string> Split(string program)
    {
        try
        {
            return CommandWords.Split(program);
        }
        catch (FormatException error)
        {
            throw new ProgramException($"program cannot be {program}: {error.Message}");
        }
    }

    private static Surroundings SharedIn(Cluster cluster) =>
        Shared.GetValue(cluster, static cluster => new Surroundings(cluster.Nodes.Count, !IsLab(cluster)));

    private static bool IsLab(Cluster cluster) => WorkloadOf(cluster) is LabWorkload;

    private static HostNames NamesOf(Cluster cluster) => new(cluster, cluster.Options[Names]);

    private static MaelstromWorkload WorkloadOf(Cluster cluster) => WorkloadOf(cluster.Options[WorkloadName]);

    private static MaelstromWorkload WorkloadOf(string name) => AllWorkloads.First(workload => workload.Name == name);
}
