using System.Net;

namespace Faultline.Programs;

/// <summary>Says how a node is started, probed and stopped. The defaults are those of a container.</summary>
/// <param name="Name">The name of the service; empty for a host that others know by its number.</param>
public sealed record ContainerOptions(string Name)
{
    /// <summary>Gets the options of a host that is no container. Each host without options has them.</summary>
    public static ContainerOptions Plain { get; } =
        new("") { Needed = ContainerState.Ready, EndsWithProgram = false, AcceptedExitCodes = [] };

    /// <summary>
    /// Gets the variable that names a program by which a container stops all faults for some seconds.
    /// </summary>
    public static KeyValuePair<string, string> StopFaults { get; } =
        new(Assertions.StopFaultsProgram.Variable, Assertions.StopFaultsProgram.Path);

    /// <summary>Gets the other names by which hosts reach it.</summary>
    public IReadOnlyList<string> Aliases { get; init; } = [];

    /// <summary>Gets its IPv4 address; null for the usual one of its host.</summary>
    public IPAddress? Address { get; init; }

    /// <summary>Gets its place in the networks of an engine; null if it reaches all hosts.</summary>
    public NetworkOptions? Network { get; init; }

    /// <summary>Gets those of <see cref="DependsOn"/> without which it starts if they fail or are unhealthy.</summary>
    public IReadOnlyList<NodeId> Optional { get; init; } = [];

    /// <summary>Gets the containers for which its first start waits, and their states.</summary>
    public IReadOnlyList<(NodeId Host, ContainerState State)> DependsOn { get; init; } = [];

    /// <summary>Gets the state that it must have reached before faults begin. Default: it has started.</summary>
    public ContainerState Needed { get; init; }

    /// <summary>Gets the TCP ports that its file publishes or exposes.</summary>
    internal IReadOnlyList<int> DeclaredPorts { get; init; } = [];

    /// <summary>Gets how the container engine lists it; null if it is no container of a compose project.</summary>
    internal Engine.Listing? Listing { get; init; }

    /// <summary>Gets its health check; null for none.</summary>
    public HealthCheck? HealthCheck { get; init; }

    /// <summary>Gets the commands that run one after another after each start.</summary>
    public IReadOnlyList<ProgramOptions> PostStart { get; init; } = [];

    /// <summary>Gets the number of the signal that asks it to end. Default: <c>SIGTERM</c>.</summary>
    public int StopSignal { get; init; } = SIGTERM;

    /// <summary>Gets the time from that signal until it is killed. Default: null, 10 s as in Docker.</summary>
    public TimeSpan? StopGrace { get; init; }

    /// <summary>Gets how often its rule for restarts applies. Default: without end.</summary>
    public int MaxRestarts { get; init; } = int.MaxValue;

    /// <summary>
    /// Gets whether all its processes end with its program, after which only a restart policy starts it again.
    /// Otherwise the program may fork a daemon, and starts after each fault. Default: true.
    /// </summary>
    public bool EndsWithProgram { get; init; } = true;

    /// <summary>Gets the exit codes that are no failure. Default: 0, 137 and 143.</summary>
    /// <remarks>
    /// Without 0, only a program that has never served may exit with it, as a job does. If 0 is the only one, a program
    /// that has served may do so until the first fault.
    /// </remarks>
    public IReadOnlyList<int> AcceptedExitCodes { get; init; } = [0, 128 + SIGKILL, 128 + SIGTERM];

    /// <summary>Gets the options that go with <see cref="ProgramOptions.Upgrade"/>; null for the same.</summary>
    public ContainerOptions? Upgrade { get; init; }
}

/// <summary>A state of a container for which others can wait.</summary>
public enum ContainerState
{
    /// <summary>Its program has started.</summary>
    Started,

    /// <summary>Its program is ready, as that of any node: by default it listens at a port.</summary>
    Ready,

    /// <summary>Its health check has passed.</summary>
    Healthy,

    /// <summary>Its program has ended with exit code 0.</summary>
    Completed,
}

/// <summary>A command that succeeds in a container that is healthy. The defaults are those of Docker.</summary>
/// <param name="Command">The command.</param>
public sealed record HealthCheck(ProgramOptions Command)
{
    /// <summary>Gets the time before each check.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the time after which a check has failed.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the number of failed checks in a row that make a container unhealthy.</summary>
    public int Retries { get; init; } = 3;

    /// <summary>Gets the time after a start in which failed checks do not count.</summary>
    public TimeSpan StartPeriod { get; init; }

    /// <summary>Gets the time before each check of the <see cref="StartPeriod"/>.</summary>
    public TimeSpan StartInterval { get; init; } = TimeSpan.FromSeconds(5);
}
