using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>The programs of a host as the simulated world sees them: it says when they start and when to end.</summary>
internal sealed class ProgramNode(Action start, Action? stop = null, TimeSpan? grace = null) : Node
{
    /// <summary>Gets the kernel that gives programs time to end.</summary>
    public static HostKernel Kernel { get; } = new PatientKernel();

    /// <summary>Gets the usual time between <c>SIGTERM</c> and <c>SIGKILL</c>, as in Docker.</summary>
    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Gets that time for this host. Without any, the world would not even ask it to end.</summary>
    private TimeSpan Grace => new(Math.Max(1, (grace ?? Patience).Ticks));

    public override void OnStart(NodeContext context) => start();

    public override void OnLeave(NodeContext context) => stop?.Invoke();

    /// <summary>The host's network code answers for programs that have ended.</summary>
    private sealed class PatientKernel : HostKernel
    {
        public override TimeSpan PatienceFor(Node node) => (node as ProgramNode)?.Grace ?? Patience;

        public override IEnumerable<(NodeId To, Message Message)> OnDied(Node node) => [];

        public override Message? OnMissed(Message message) => null;
    }
}
