using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;

namespace Faultline.Maelstrom.Labs;

/// <summary>The requests and the faults of one run, which a stage writes from start to end.</summary>
/// <remarks>Times are milliseconds. Each request and each fault begins <see cref="Now"/>.</remarks>
/// <param name="workload">The requests and the rules.</param>
/// <param name="nodes">The number of nodes.</param>
/// <param name="seed">The seed of the run.</param>
/// <param name="name">The name of its stage, which has random numbers of its own.</param>
internal sealed class Schedule(LabWorkload workload, int nodes, ulong seed, string name)
{
    private readonly List<ScriptedOperation> _operations = [];
    private readonly List<Fault> _faults = [];

    public LabWorkload Workload => workload;

    /// <summary>The index of the run in its stage.</summary>
    public int Run { get; init; }

    public ulong Seed => seed;

    public Prng Random { get; } = Prng.Stream(seed, name);

    public IReadOnlyList<NodeId> Nodes { get; } = [.. Enumerable.Range(1, nodes).Select(NodeId.Node)];

    /// <summary>A node that differs from run to run, so that no node of a solution can be special.</summary>
    public NodeId NodeInTurn => Nodes[Run % Nodes.Count];

    /// <summary>The step of the solution at which the power fails; null in the run that looks for the steps.</summary>
    public CrashPoint? Aim { get; init; }

    public TimeSpan Now { get; private set; }

    public IReadOnlyList<ScriptedOperation> Operations => _operations;

    public IReadOnlyList<Fault> Faults => _faults;

    public int Between(int least, int most) => least + Random.Below(most - least + 1);

    public bool OneIn(int count) => Random.Below(count) == 0;

    public NodeId AnyNode() => Random.Pick(Nodes);

    public T[] Shuffled<T>(IEnumerable<T> items)
    {
        T[] shuffled = [.. items];
        Random.Shuffle<T>(shuffled);
        return shuffled;
    }

    /// <summary>Gets a text that no earlier request has.</summary>
    public string NewText(string prefix) => $"{prefix}{_operations.Count + 1}";

    public void Wait(int time) => Now = In(time);

    /// <summary>Waits for the end of all faults but those of clocks, and until nodes must have caught up.</summary>
    public void Settle()
    {
        var ends = _faults.Where(static fault => fault is not ClockJumpFault).Select(static fault => fault.End);
        Now = ends.Append(Now).Max() + LabHistory.TimeToSettle;
        Wait(1_100);
    }

    /// <summary>Sends a request from one of a node's clients, as soon as that has its last response.</summary>
    public void Ask(NodeId node, Operation operation, int client = 0) =>
        _operations.Add(new ScriptedOperation { Time = Now, Client = ClientOf(node, client), Operation = operation });

    /// <summary>Sends a request from a client that cannot be waiting for another response.</summary>
    public void AskAtOnce(NodeId node, Operation operation)
    {
        var timedOut = In(-workload.Timeout);
        var client = 0;
        while (_operations.Exists(earlier => earlier.Client == ClientOf(node, client) && earlier.Time >= timedOut))
            client++;
        Ask(node, operation, client);
    }

    public void AskAll(Operation operation)
    {
        foreach (var node in Nodes) Ask(node, operation);
    }

    public void Cut(IReadOnlyList<NodeId> side, IReadOnlyList<NodeId> other, int time, bool oneWay = false) =>
        _faults.Add(new PartitionFault { Start = Now, End = In(time), Side = side, Other = other, OneWay = oneWay });

    public void Isolate(IReadOnlyList<NodeId> side, int time, bool oneWay = false) =>
        Cut(side, [.. Nodes.Except(side)], time, oneWay);

    /// <summary>Holds back the messages in one direction, and delivers them when the time is over.</summary>
    public void Hold(IReadOnlyList<NodeId> from, IReadOnlyList<NodeId> to, int time) => _faults.Add(
        new PartitionFault { Start = Now, End = In(time), Side = from, Other = to, OneWay = true, Delays = true });

    /// <summary>Holds back the messages in both directions.</summary>
    public void HoldBetween(IReadOnlyList<NodeId> side, IReadOnlyList<NodeId> other, int time) =>
        _faults.Add(new PartitionFault { Start = Now, End = In(time), Side = side, Other = other, Delays = true });

    public void Lose(int percent, int time) =>
        BetweenNodes(new LossFault { Start = Now, End = In(time), Chance = Chance.Percent(percent) });

    public void Duplicate(int percent, int time) =>
        BetweenNodes(new DuplicationFault { Start = Now, End = In(time), Chance = Chance.Percent(percent) });

    public void Delay(int percent, int longest, int time) => BetweenNodes(new ReorderingFault
    {
        Start = Now,
        End = In(time),
        Chance = Chance.Percent(percent),
        Delay = TimeSpan.FromMilliseconds(longest),
    });

    /// <summary>Takes nodes down, at once or at a moment, and restarts them when the time is over.</summary>
    public void Stop(IReadOnlyList<NodeId> nodes, Outage outage, int time, Moment? when = null) => _faults.Add(
        outage.Keeps is { } keeps
            ? new PowerLossFault { Start = Now, End = In(time), Nodes = nodes, When = when, Keeps = keeps }
            : new CrashFault { Start = Now, End = In(time), Nodes = nodes, When = when });

    /// <summary>Cuts a node's power if a moment comes within the time, and restarts the node at once.</summary>
    public void Reboot(NodeId node, Outage outage, int time, Moment when) => _faults.Add(new PowerLossFault
    {
        Start = Now,
        End = In(time),
        Nodes = [node],
        When = when,
        Lasts = TimeSpan.FromMilliseconds(1),
        Keeps = outage.Keeps,
    });

    public void MoveClock(NodeId node, int jump, int time) => _faults.Add(
        new ClockJumpFault { Start = Now, End = In(time), Nodes = [node], Jump = TimeSpan.FromMilliseconds(jump) });

    /// <summary>Limits the disks from the start of the run until now.</summary>
    public void LimitDisksSoFar(int bytes) =>
        _faults.Insert(0, new DiskFullFault { Start = TimeSpan.Zero, End = Now, Nodes = Nodes, Free = bytes });

    private TimeSpan In(int time) => Now + TimeSpan.FromMilliseconds(time);

    private NodeId ClientOf(NodeId node, int client) => NodeId.Client(node.Number + (client * Nodes.Count));

    /// <summary>A fault of all links would also affect those of the clients.</summary>
    private void BetweenNodes(LinkFault fault) => _faults.AddRange(
        from node in Nodes from peer in Nodes.Skip(node.Number) select fault with { Node = node, Peer = peer });
}

/// <summary>A power loss at one step of a solution's work on its disk.</summary>
/// <param name="From">The time from which steps are counted.</param>
/// <param name="Step">The number of the change or fsync, from 1.</param>
/// <param name="Keeps">What the disk keeps of unsynced changes.</param>
internal sealed record CrashPoint(TimeSpan From, int Step, Survivors Keeps);
