using System.Collections;

namespace Faultline.Programs;

/// <summary>A program that runs in virtual time, on a host of its own, and what it gets.</summary>
/// <param name="Name">Its file, or its name if the folders of <c>PATH</c> have it.</param>
public sealed record ProgramOptions(string Name)
{
    /// <summary>The variable that makes Faultline's own clients wait for a signal before each round.</summary>
    internal const string PacedVariable = "FAULTLINE_PACED";

    /// <summary>Variables that say nothing about the program.</summary>
    private static readonly string[] Incidental =
    [
        "_", "SHLVL", "OLDPWD", "DISPLAY", "WINDOWID", "XDG_VTNR", "COLUMNS", "LINES", "LS_COLORS",
        "DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS",
    ];

    /// <summary>How the variables of terminals and logins begin.</summary>
    private static readonly string[] IncidentalFamilies =
        ["TERM", "COLORTERM", "SSH_", "XDG_SE", "DBUS_", "GPG_", "TMUX", "VTE_", "KONSOLE_", "GNOME_", "WAYLAND_", "WT_", "VSCODE_"];

    /// <summary>Variables for which a host has its own values, or none.</summary>
    private static readonly string[] OfSession =
    [
        "HOME", "USER", "USERNAME", "LOGNAME", "MAIL", "SHELL", "HOSTNAME", "PWD", "TMPDIR", "TMP", "TEMP",
        "XDG_RUNTIME_DIR", "DOTNET_HOST_PATH",
    ];

    private static readonly string[] SessionFamilies = ["SUDO_", "FAULTLINE_"];

    /// <summary>What programs get unless they have it. It saves work of .NET that is in vain in a simulation.</summary>
    private static readonly KeyValuePair<string, string>[] Defaults =
    [
        // No debugger can attach to a traced program.
        new("DOTNET_EnableDiagnostics_Debugger", "0"),

        // Idle threads wait in the kernel at once, instead of spinning first.
        new("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0"),

        // Virtual seconds pass so quickly that a program would spend most of its run compiling its methods again.
        new("DOTNET_TieredCompilation", "0"),
    ];

    /// <summary>
    /// Gets the environment variables of the shell from which this process was started, without those of its terminal and login. A single
    /// variable more can change when a program collects garbage, and a run should repeat in another window.
    /// </summary>
    public static IReadOnlyDictionary<string, string> ShellVariables { get; } =
        System.Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Where(static entry => !IsIncidental((string)entry.Key))
            .ToDictionary(static entry => (string)entry.Key, static entry => (string)entry.Value!);

    /// <summary>
    /// Gets the <see cref="ShellVariables"/> without those that name the user, a directory of the session, or
    /// Faultline itself. A host without an image adds its own <c>HOME</c>, <c>USER</c>, <c>LOGNAME</c> and <c>PWD</c>.
    /// </summary>
    public static IReadOnlyDictionary<string, string> InheritedVariables { get; } = ShellVariables
        .Where(static one => !OfSession.Contains(one.Key)
            && !Array.Exists(SessionFamilies, family => one.Key.StartsWith(family, StringComparison.Ordinal)))
        .ToDictionary();

    /// <summary>Gets its arguments.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>Gets its environment variables.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } = new Dictionary<string, string>();

    /// <summary>
    /// Gets its working folder; the present one by default. Without an image, it sees that folder at a fixed path.
    /// Changes to files are kept in memory, each host's own, and end with the run.
    /// </summary>
    public string Folder { get; init; } = System.Environment.CurrentDirectory;

    /// <summary>
    /// Gets a second folder that its host sees at a fixed path, for scripts that come with the tool. It can contain
    /// the <see cref="Folder"/>. Default: null, none.
    /// </summary>
    public string? ScriptFolder { get; init; }

    /// <summary>
    /// Gets the image whose files it sees; null for those of this machine. All programs of a host have the same, apart
    /// from an <see cref="Upgrade"/>. Its name and folder are then paths in the image.
    /// </summary>
    public ContainerImage? Image { get; init; }

    /// <summary>
    /// Gets who runs it in its image, as <c>USER</c> or <c>USER:GROUP</c> with names or numbers; null for the image's.
    /// </summary>
    public string? User { get; init; }

    /// <summary>Gets the mounts of its host, which needs an image. Those of the host's first program count.</summary>
    public IReadOnlyList<Mount> Mounts { get; init; } = [];

    /// <summary>Gets what it has as the main program of a container. Default: nothing.</summary>
    public ContainerFeatures Features { get; init; }

    /// <summary>Gets whether it is the main program of a container that has no init process.</summary>
    internal bool IsPidOne => Features.HasFlag(ContainerFeatures.First | ContainerFeatures.Shielded);

    /// <summary>Gets the memory that each of its processes may use, in MB. Default: 0, any.</summary>
    public int Memory { get; init; }

    /// <summary>Gets the limits of its host. Those of the host's first program count. Default: none stated.</summary>
    public HostLimits Limits { get; init; } = HostLimits.Default;

    /// <summary>Gets the number of processors that it believes to have. Default: one.</summary>
    public ProcessorCount Processors { get; init; } = ProcessorCount.One;

    /// <summary>Gets what the program reads from its standard input; nothing by default.</summary>
    public Stream Input { get; init; } = Stream.Null;

    /// <summary>Gets the name of its host. Default: null, <c>n1</c>, <c>c1</c> and so on, by which others reach it in any case.</summary>
    public string? HostName { get; init; }

    /// <summary>Gets the TCP port at which a node listens when it is ready; null for any port.</summary>
    public int? ReadyPort { get; init; }

    /// <summary>Gets a text that a node writes when it is ready; null if listening at a port says so.</summary>
    public string? ReadyText { get; init; }

    /// <summary>Gets a command that succeeds on a node when it is ready; null if a port or a text says so.</summary>
    public ProgramOptions? ReadyCommand { get; init; }

    /// <summary>Gets whether a node is ready when it sends the message <c>antithesis_setup</c>.</summary>
    public bool IsReadyAtSetup { get; init; }

    /// <summary>Gets whether it is a shell that runs a line. All its processes then get the request to end.</summary>
    public bool IsShellLine { get; init; }

    /// <summary>Gets when it starts again after its own end. Default: never.</summary>
    public RestartRule Restart { get; init; }

    /// <summary>Gets the command for each start after the first; null for the same.</summary>
    public ProgramOptions? Later { get; init; }

    /// <summary>Gets the other programs of its host. Each starts when the one before it is ready.</summary>
    public IReadOnlyList<ProgramOptions> Beside { get; init; } = [];

    /// <summary>Gets the nodes that must be ready before its host's first start.</summary>
    public IReadOnlyList<NodeId> After { get; init; } = [];

    /// <summary>
    /// Gets the programs by which the next fault <c>deploy</c> replaces those of its host; null for the same.
    /// </summary>
    public ProgramOptions? Upgrade { get; init; }

    /// <summary>Gets a command that must succeed before a node starts that has been absent; null for none.</summary>
    public ProgramOptions? Join { get; init; }

    /// <summary>Gets a command that runs before a node becomes absent; null for none.</summary>
    public ProgramOptions? Leave { get; init; }

    /// <summary>Gets the commands of an operator that faults can run on a node, with their names.</summary>
    public IReadOnlyList<(string Name, ProgramOptions Command)> Actions { get; init; } = [];

    /// <summary>Gets a text that a node writes when it becomes the leader; null for none.</summary>
    public string? LeaderText { get; init; }

    /// <summary>Gets a command that succeeds on a node while it is the leader; null for none.</summary>
    public ProgramOptions? LeaderCommand { get; init; }

    /// <summary>Gets this program, and then all others that can run on its host.</summary>
    public IEnumerable<ProgramOptions> WithOthers => Beside.Concat(Commands)
        .Concat(Actions.Select(static action => action.Command))
        .Concat(new[] { Later, Upgrade, ReadyCommand, LeaderCommand, Join, Leave, Setup }.OfType<ProgramOptions>())
        .SelectMany(static other => other.WithOthers).Prepend(this);

    /// <summary>Gets a command that runs once on a node when all nodes are ready; null for none.</summary>
    internal ProgramOptions? Setup { get; init; }

    /// <summary>Gets the files that its host has from the start, by their paths below <see cref="Folder"/>.</summary>
    internal IReadOnlyList<(string Name, string Text)> Files { get; init; } = [];

    /// <summary>Gets the commands that the run starts on its host.</summary>
    internal IReadOnlyList<ProgramOptions> Commands { get; init; } = [];

    /// <summary>Gets its code if that is the simulator's own; null for a file.</summary>
    internal BuiltIn.BuiltInProgram? BuiltIn { get; init; }

    /// <summary>Gets whether it stands in for a host outside the project.</summary>
    internal bool IsStub => BuiltIn is Outside.Stub;

    /// <summary>Gets the files by which its host trusts stubs, as <see cref="Tracing.PathText"/> has bytes.</summary>
    internal IReadOnlyList<(string Name, string Text)> TrustStores { get; init; } = [];

    /// <summary>Gets the paths at which it has the socket of the container engine.</summary>
    internal IEnumerable<string> EngineSockets =>
        Mounts.Where(static mount => mount.IsEngineSocket).Select(static mount => mount.Target);

    /// <summary>Gets whether it is a client that waits for <c>SIGWINCH</c> before each round of operations.</summary>
    internal bool IsPaced => Environment.ContainsKey(PacedVariable);

    /// <summary>Gets when it should hardly pause, if it is a client; null if it keeps its own pace.</summary>
    internal BusyPeriods? Busy { get; init; }

    /// <summary>Gets the arguments of all programs of its host, and the words of their lines for a shell.</summary>
    public IEnumerable<string> Words => WithOthers.SelectMany(static one =>
        one.IsShellLine ? one.Arguments[^1].Split(' ', '\n', '\'', '"', ';') : one.Arguments);

    /// <summary>Gets the folders in which it is likely to write: its own, the usual ones, and those that its arguments name.</summary>
    internal IEnumerable<string> LikelyFolders =>
    [
        Folder, "/var/tmp", Environment.GetValueOrDefault("HOME", Folder),
        .. Words.Select(static word => word[(word.IndexOf('=', StringComparison.Ordinal) + 1)..])
        .Where(Path.IsPathRooted)
            .Select(static path => Directory.Exists(path) ? path : Path.GetDirectoryName(path)!),
    ];

    /// <summary>Finds its file, as a shell does.</summary>
    /// <returns>The full path, in its image if it has one.</returns>
    /// <exception cref="ProgramException">There is no such program, or nobody may execute it.</exception>
    public string FindFile() => ProgramFile.Find(this, path => Image is null ? path : Image.Find(path, Mounts));

    /// <summary>Gets the variables of the simulated program as <c>NAME=value</c>, always in the same order.</summary>
    internal IEnumerable<string> Variables() =>
        Environment.Concat(Defaults.Where(pair => !Environment.ContainsKey(pair.Key)))
            .Select(static pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal);

    /// <summary>Returns whether a variable differs from one window to the next, and says nothing about the program.</summary>
    internal static bool IsIncidental(string variable) =>
        Incidental.Contains(variable) || Array.Exists(IncidentalFamilies, family => variable.StartsWith(family, StringComparison.Ordinal));
}
