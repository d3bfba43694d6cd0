using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>What is known of the nodes. It stays when the exploration begins again.</summary>
internal sealed class Knowledge
{
    /// <summary>Knows nothing yet.</summary>
    /// <param name="small">The system.</param>
    /// <param name="isTimed">Whether the order of timers follows from their times.</param>
    /// <param name="swaps">The pairs of nodes that may be interchangeable.</param>
    public Knowledge(SmallCase small, bool isTimed, IReadOnlyList<(int One, int Other)> swaps)
    {
        Steps = new HostSteps(small, Times, isTimed);
        Pasts = new Pasts(small);
        Independence = new Independence(small, Steps);
        Symmetry = new Symmetry(small, Steps, swaps);
    }

    public HostSteps Steps { get; }

    public Pasts Pasts { get; }

    public Times Times { get; } = new();

    /// <summary>The hashes of messages that are not absorbed.</summary>
    public HashSet<UInt128> Timely { get; } = [];

    public Independence Independence { get; }

    public Symmetry Symmetry { get; }
}
