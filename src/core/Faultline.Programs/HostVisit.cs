using System.Net.Sockets;
using Faultline.Programs.Debugging;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Supervision;

namespace Faultline.Programs;

/// <summary>Stops a run at a moment, so that somebody can look at a host. The run ends with the visit.</summary>
/// <param name="Host">The host; null for that of a crash, or else n1.</param>
/// <param name="At">The virtual time. If the run ends earlier, the visit is at its end.</param>
/// <param name="Arrive">Looks at the host. It is called once, on the thread that traces the programs.</param>
public sealed record HostVisit(NodeId? Host, TimeSpan At, Action<VisitedHost> Arrive)
{
    /// <summary>
    /// Gets whether to arrive as soon as a process is about to die of a signal. Only gdb can be used then.
    /// </summary>
    public bool ArrivesBeforeCrash { get; init; }
}

/// <summary>A process on a visited host.</summary>
/// <param name="Id">Its number on the host.</param>
/// <param name="Name">The name of its program.</param>
/// <param name="File">A path at which this machine can read its program during the visit.</param>
public sealed record VisitedProcess(int Id, string Name, string File);

/// <summary>A host of a run that has stopped for a <see cref="HostVisit"/>.</summary>
public sealed class VisitedHost
{
    private readonly Visitor _visitor;
    private readonly ProgramHost _host;

    internal VisitedHost(Visitor visitor, ProgramHost host) => (_visitor, _host) = (visitor, host);

    /// <summary>Gets the name of the host.</summary>
    public string Name => _host.Name;

    /// <summary>Gets the virtual time. It passes only while a command runs, or gdb lets the run go on.</summary>
    public TimeSpan Now => TimeSpan.FromTicks(_host.Machine.Now / Machine.Tick);

    /// <summary>Gets whether the host is up. One that a fault has taken down still has its files.</summary>
    public bool IsUp => _host.Host.IsUp;

    /// <summary>Gets whether a fault keeps its programs from running, and so delays a command too.</summary>
    public bool IsPaused => _host.IsPaused;

    /// <summary>Gets its processes: one that is about to crash, then those that listen, the oldest first.</summary>
    public IReadOnlyList<VisitedProcess> Processes =>
    [
        .. ProcessFamily.Of(_host).OrderByDescending(process => process == _visitor.Crashing?.Thread.Process)
            .ThenByDescending(static process => process.HasListened)
            .Select(static process => new VisitedProcess(process.OwnId, process.Name, ProgramOf(process))),
    ];

    /// <summary>
    /// Runs a command in the folder of the host's program, with its variables. The run goes on meanwhile.
    /// </summary>
    /// <param name="command">The command. Its variables are added, and its input is read as it comes.</param>
    /// <param name="output">Takes what it writes.</param>
    /// <returns>Its exit code; null if a fault has ended it, or if nothing can ever wake it.</returns>
    /// <exception cref="ProgramException">There is no such program.</exception>
    public int? Run(ProgramOptions command, Action<ProgramOutput> output)
    {
        ArgumentNullException.ThrowIfNull(command);
        var (machine, variables) = (_host.Machine, new Dictionary<string, string>(_host.Program.Environment));
        foreach (var (name, value) in command.Environment)
            variables[name] = name == "PATH" && variables.TryGetValue(name, out var own) ? $"{own}:{value}" : value;
        var process = ThreadStarts.Start(
            machine, _host, command with { Folder = _host.Program.Folder, Environment = variables },
            new DescriptorTable
            {
                [0] = new StandardInput(machine, command.Input) { IsTyped = true },
                [1] = new StandardOutput(machine, content => output(new(Now, _host.Host.Id, false, content))),
                [2] = new StandardOutput(machine, content => output(new(Now, _host.Host.Id, true, content))),
            });
        _visitor.RunUntil(() => process.HasEnded);
        return process.HasEnded && (IsUp || process.FatalSignal != SIGKILL) ? process.ExitCode : null;
    }

    /// <summary>Copies the files that the run has created or changed.</summary>
    /// <param name="folder">
    /// An empty folder. It stands for the one in which the host's program runs, and has all others below <c>_root</c>.
    /// </param>
    /// <returns>The number of files, and the paths of those that could not be read.</returns>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public (int Copied, IReadOnlyList<string> Unreadable) CopyFiles(string folder) =>
        ChangedFiles.Copy(_host.Sandbox, _host.Folder, folder);

    /// <summary>Answers gdb until it lets the run go on. The visit then lasts until gdb ends.</summary>
    /// <param name="process">One of the <see cref="Processes"/>.</param>
    /// <param name="gdb">A connection from gdb's <c>target remote</c>.</param>
    public void Debug(VisitedProcess process, Socket gdb)
    {
        ArgumentNullException.ThrowIfNull(process);
        var found = ProcessFamily.Of(_host).First(one => one.OwnId == process.Id);
        var crash = _visitor.Crashing?.Thread.Process == found ? _visitor.Crashing : null;
        var stub = _host.Machine.Debugger = new GdbStub(new GdbConnection(gdb), found);
        stub.Begin(crash?.Thread, crash?.Signal ?? 0);
    }

    private static string ProgramOf(ProgramProcess process)
    {
        var (sandbox, thread) = (process.Host.Sandbox, process.Threads[^1].Tracee);
        var (link, path) = (sandbox.ProgramLink(thread), process.Host.Paths.Origin(sandbox.ProgramPath(thread)));
        if (sandbox.Container is not null) return link;

        // gdb looks for files with symbols beside the program's own path.
        return SandboxFiles.StateOf(path, follows: true)?.Size == SandboxFiles.StateOf(link, follows: true)?.Size
            ? path
            : link;
    }
}
