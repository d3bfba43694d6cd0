using Faultline.Exploring;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Proofs;

/// <summary>A small case of a system, and the bounds within which all of its runs are explored.</summary>
public sealed record ProofRequest
{
    /// <summary>The system, its options, the nodes, the clients, and the seed that decides what clients ask.</summary>
    public required RunSettings Settings { get; init; }

    /// <summary>The number of operations of all clients together. Default: 2.</summary>
    public int Operations { get; init; } = 2;

    /// <summary>
    /// How long the system runs without faults before its runs are explored, so that it can elect a leader. It makes no difference if
    /// nodes do not read their clocks. Default: 1 s.
    /// </summary>
    public TimeSpan Calm { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The maximum number of crashes in a run. Default: 0.</summary>
    public int Crashes { get; init; }

    /// <summary>The maximum number of messages that arrive twice in a run. Default: 0.</summary>
    public int Duplicates { get; init; }

    /// <summary>The maximum number of timers that fire in a run. Default: 0.</summary>
    public int Timers { get; init; }

    /// <summary>The maximum number of steps in a run. Default: unlimited.</summary>
    public int Depth { get; init; } = int.MaxValue;

    /// <summary>The maximum number of states. Default: 20 million.</summary>
    public int States { get; init; } = 20_000_000;

    /// <inheritdoc cref="SmallCase.Memory" />
    public long Memory { get; init; } = 1L << 30;

    /// <inheritdoc cref="SmallCase.Threads" />
    public int Threads { get; init; } = 1;

    /// <summary>
    /// A node that lies: it runs as two copies, and each way to split the other nodes between them is explored. Clients take turns.
    /// Default: null, none.
    /// </summary>
    public NodeId? Liar { get; init; }

    /// <summary>Whether disks, and messages of a node to itself, take any time too. Default: false, they take none.</summary>
    public bool HasInnerDelays { get; init; }

    /// <summary>
    /// Whether the system runs on from each state without faults: every request must be answered, and all guarantees must still hold.
    /// Default: false, since it takes far more states.
    /// </summary>
    public bool ChecksProgress { get; init; }

    /// <summary>Called now and then with the number of states so far; null for none.</summary>
    public Action<int>? Progress { get; init; }

    /// <summary>Stops the exploration; the report then says how far it came.</summary>
    public CancellationToken Cancellation { get; init; }
}
