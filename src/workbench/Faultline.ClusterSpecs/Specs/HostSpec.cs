using Faultline.Programs;
using Faultline.Programs.BuiltIn;
using Faultline.Programs.Outside;

namespace Faultline.Workbench.Specs;

/// <summary>Hosts of one kind.</summary>
/// <param name="Position">Where the file describes them.</param>
/// <param name="Name">Their name, which numbers follow if there are several; null for n1 or c1 and so on.</param>
/// <param name="Programs">Their programs. Each starts when the one before it is ready.</param>
/// <param name="Environment">Their own variables. A null value removes one of the image.</param>
/// <param name="Image">Their image; null for the files of this machine.</param>
internal sealed record HostSpec(
    Position Position, string? Name, IReadOnlyList<ProgramSpec> Programs,
    IReadOnlyList<(string Name, Template? Value)> Environment, ImageSpec? Image)
{
    public int Count { get; init; } = 1;

    /// <summary>Gets its working directory if it has no image, from that of the file; null for the same.</summary>
    public string? Folder { get; init; }

    /// <summary>The name that their programs see, if it is another one.</summary>
    public string? HostName { get; init; }

    public ProcessorCount Processors { get; init; } = ProcessorCount.One;

    /// <summary>The files that they have from the start, by their paths below the folder of the cluster file.</summary>
    public IReadOnlyList<(string Name, Template Text)> Files { get; init; } = [];

    public HostLimits Limits { get; init; } = HostLimits.Default;

    /// <summary>How they are supervised, as far as neither the image nor an option has a say.</summary>
    public ContainerOptions Policy { get; init; } = ContainerOptions.Plain;

    public HealthSpec? Health { get; init; }

    /// <summary>The commands that run after each start.</summary>
    public IReadOnlyList<HookSpec> PostStart { get; init; } = [];

    /// <summary>The signal that asks them to exit; null for that of the image.</summary>
    public string? StopSignal { get; init; } = "SIGTERM";

    /// <summary>The groups of faults that keep away from them.</summary>
    public IReadOnlyList<string> Exclude { get; init; } = [];

    /// <summary>Whether they are software of others, which the system under test only uses.</summary>
    public bool IsDependency { get; init; }

    /// <summary>Whether the probes of an experiment send <c>GET /</c> to their ports.</summary>
    public bool GetsRequests { get; init; } = true;

    /// <summary>The patterns of the experiments in which they are known to fail.</summary>
    public IReadOnlyList<Template> Accepted { get; init; } = [];

    /// <summary>The service of a compose file of which it is a container; null for other hosts.</summary>
    public ServiceOrigin? Service { get; init; }

    /// <summary>What it serves in place of a host outside the project; null for other hosts.</summary>
    public Stub? Stub { get; init; }

    public ProbeSpec? Leader { get; init; }

    /// <summary>The command that runs once on each of them, when all nodes are ready.</summary>
    public CommandSpec? Setup { get; init; }

    public CommandSpec? Join { get; init; }

    public CommandSpec? Leave { get; init; }

    /// <summary>The commands of an operator, with their names.</summary>
    public IReadOnlyList<(string Name, CommandSpec Command)> Actions { get; init; } = [];

    /// <summary>The same hosts after a <c>deploy</c>; null if that does not change them.</summary>
    public HostSpec? Upgrade { get; init; }

    /// <summary>Gets each host of some kinds, with its own name.</summary>
    /// <param name="kinds">The nodes, or the clients.</param>
    /// <param name="idOf">Gets the host with a number.</param>
    /// <param name="wanted">Their number; null for the file's. The last are left out, or the last kind grows.</param>
    public static List<(NodeId Id, string? Name, HostSpec Spec)> Expand(
        IReadOnlyList<HostSpec> kinds, Func<int, NodeId> idOf, int? wanted = null)
    {
        var hosts = new List<(NodeId, string?, HostSpec)>();
        foreach (var (place, kind) in kinds.Index())
        {
            var count = place == kinds.Count - 1 ? Math.Max(kind.Count, wanted - hosts.Count ?? 0) : kind.Count;
            for (var i = 1; i <= count; i++)
                hosts.Add(
                    (idOf(hosts.Count + 1), kind.Name is null || count == 1 ? kind.Name : $"{kind.Name}{i}", kind));
        }

        return [.. hosts.Take(wanted ?? hosts.Count)];
    }
}

/// <summary>How an engine knows a container.</summary>
/// <param name="Name">Its service.</param>
/// <param name="Replica">The name of the container if its service has several; otherwise null.</param>
/// <param name="HasFixedAddress">Whether the file gives it an address.</param>
internal sealed record ServiceOrigin(string Name, string? Replica, bool HasFixedAddress);

/// <summary>A program of a host. Without a command or a client, it is the command of its image.</summary>
internal sealed record ProgramSpec(Position Position, CommandSpec? Command)
{
    public ClientSpec? Client { get; init; }

    /// <summary>Its variables besides those of its host.</summary>
    public IReadOnlyList<(string Name, Template? Value)> Environment { get; init; } = [];

    public ProbeSpec? Ready { get; init; }

    public RestartRule Restart { get; init; }

    /// <summary>The command for each start after the first; null for the same.</summary>
    public CommandSpec? Later { get; init; }
}

/// <summary>A command: exact words, or one line for a shell.</summary>
internal sealed record CommandSpec(IReadOnlyList<Template> Words, bool IsLine = false);

/// <summary>A sign by which a node is ready, or the leader.</summary>
internal sealed record ProbeSpec(ProbeKind Kind, Template Text);

internal enum ProbeKind { Started, Port, Url, Output, Command, SetUpMessage }

/// <summary>A health check. What is null or empty comes from the image, or else is Docker's default.</summary>
/// <remarks>Its test has Docker's form: it begins with <c>CMD</c>, <c>CMD-SHELL</c> or <c>NONE</c>.</remarks>
internal sealed record HealthSpec(
    Position Position, IReadOnlyList<Template> Test, TimeSpan? Interval, TimeSpan? Timeout, TimeSpan? StartPeriod,
    TimeSpan? StartInterval, int? Retries);

/// <summary>A command beside the program of a host. What is null is as for that program.</summary>
internal sealed record HookSpec(
    CommandSpec Command, IReadOnlyList<(string Name, Template? Value)> Environment, string? Folder, string? User);

/// <summary>The built-in client: its object, its two requests, and its times.</summary>
internal sealed record ClientSpec(
    ClientObject Object, RequestSpec Change, RequestSpec Read, TimeSpan Timeout, TimeSpan Pause);

/// <summary>An object that the built-in client can use.</summary>
/// <param name="Change">The key with the request that changes it.</param>
/// <param name="Model">Its data model.</param>
/// <param name="Check">The guarantee that is checked by default.</param>
/// <param name="Initial">What the client reads before the first change; null if the model knows.</param>
internal sealed record ClientObject(string Change, string Model, string Check, string? Initial);

/// <summary>A request of the built-in client: a command, or else HTTP.</summary>
internal sealed record RequestSpec(Position Position, AnswerRule? Answer, CommandSpec? Command, HttpSpec? Http)
{
    /// <summary>Whether it is a read that removes what it returns.</summary>
    public bool Takes { get; init; }
}

internal sealed record HttpSpec(
    string Method, Template Url, Template Body, IReadOnlyList<(string Name, Template? Value)> Headers);

/// <summary>The image of a host, and what the file changes in it. What is null is the image's.</summary>
internal sealed record ImageSpec(Template Name, IReadOnlyList<Template>? Entrypoint, Template? User)
{
    public string? Folder { get; init; }

    public IReadOnlyList<Mount> Mounts { get; init; } = [];

    /// <summary>What its main program gets.</summary>
    public ContainerFeatures Features { get; init; }

    /// <summary>The images whose own volumes it shares with other hosts.</summary>
    public IReadOnlyList<SharedImage> Shared { get; init; } = [];

    /// <summary>More mounts, whose kind is known only with their placeholders filled in.</summary>
    public IReadOnlyList<Template> Volumes { get; init; } = [];

    public IReadOnlyList<Template> Tmpfs { get; init; } = [];

    /// <summary>The archives in which it is looked for first.</summary>
    public IReadOnlyList<string> Archives { get; init; } = [];

    /// <summary>Whether a registry may be asked for it.</summary>
    public bool MayPull { get; init; } = true;
}

/// <summary>The build of an image.</summary>
/// <param name="Position">Where the file describes it.</param>
/// <param name="Names">The names that the image gets.</param>
/// <param name="Words">The arguments of the engine.</param>
internal sealed record BuildSpec(Position Position, IReadOnlyList<string> Names, IReadOnlyList<string> Words)
{
    /// <summary>The directory of its context; null if that is a URL.</summary>
    public string? Folder { get; init; }

    public bool IsMissing => Folder is not null && !Directory.Exists(Folder);

    /// <summary>The standard input of the engine.</summary>
    public string Input { get; init; } = "";

    /// <summary>The variables that have its secrets.</summary>
    public IReadOnlyList<(string Name, string Value)> Variables { get; init; } = [];
}
