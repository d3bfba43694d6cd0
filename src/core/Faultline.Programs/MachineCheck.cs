using Faultline.Programs.Code;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs;

/// <summary>Whether this machine can run unmodified programs in the simulation.</summary>
/// <param name="Obstacle">Why it cannot, and what to change; null if it can.</param>
/// <param name="ShowsCycleCounter">
/// Whether code that a program generates itself, as Java and Node do, reads the processor's real cycle counter. Runs of such programs may
/// differ.
/// </param>
public sealed record MachineCheck(string? Obstacle, bool ShowsCycleCounter)
{
    private static readonly Lazy<MachineCheck> Current = new(Examine);

    /// <summary>Gets the result for this machine. It is found out once, by starting a program.</summary>
    public static MachineCheck Result => Current.Value;

    /// <summary>
    /// Gets what to change so that the kernel encloses programs; null if it does. Otherwise the simulation keeps their files and processes
    /// apart by itself, which is slower, and no protection from hostile code.
    /// </summary>
    public string? RemedyForNamespaces { get; init; }

    /// <summary>
    /// Gets whether programs can only read in the present folder, because the kernel allows no layer for changes there.
    /// </summary>
    public bool IsFolderReadOnly { get; init; }

    private static FileTable PlainTable => FileTable.Of(FileView.Plain, place: null);

    private static MachineCheck Examine()
    {
        if (!OperatingSystem.IsLinux()) return new("unmodified programs run on Linux only: use a Linux machine, WSL2 or Docker", false);
        if (!Processor.IsKnown) return new("unmodified programs run on x64 and Arm64 only: use such a machine", false);

        // In the first process of a container, .NET waits for all children, and would take their stops from the tracer.
        if (Libc.Call(SystemCall.getpid) == 1)
            return new("the first process of a container cannot trace others: add `--init` to `docker run`", false);

        // The tracer finds its programs there by their numbers, which would lead to other processes.
        if (SandboxFiles.LinkTarget("/proc/self") != FormattableString.Invariant($"{Libc.Call(SystemCall.getpid)}"))
            return new("/proc shows another namespace: mount it anew, as `unshare --mount-proc` does", false);
        if (Environment.GetEnvironmentVariable("FAULTLINE_SANDBOX") == "emulated")
            return ExamineEmulation("unset FAULTLINE_SANDBOX");
        try
        {
            string[] folders = ["/var/tmp", Environment.CurrentDirectory];
            return Try(() => new KernelSandbox("n1", "", memory: 1, FileView.Plain, PlainTable, folders));
        }
        catch (Exception error) when (error is ProgramException or IOException or UnauthorizedAccessException)
        {
            return ExamineEmulation(Permissions.RemedyForSandbox);
        }
    }

    private static MachineCheck ExamineEmulation(string remedy)
    {
        try
        {
            return Try(static () => new EmulatedSandbox("n1", "", FileView.Plain, PlainTable)) with
            {
                RemedyForNamespaces = remedy,
            };
        }
        catch (ProgramException error)
        {
            return new(error.Message, false);
        }
    }

    private static MachineCheck Try(Func<Sandbox> create) => TracerThread.Run(() =>
    {
        using var sandbox = create();
        var kernel = sandbox as KernelSandbox;
        if (kernel?.IsReadOnly("/var/tmp") == true)
            throw new ProgramException("the kernel allows no layers for changes");
        var shell = sandbox.Start("/bin/sh", new ProgramOptions("sh") { Folder = "/" });
        return new MachineCheck(null, ProcessorReadings.ShowsCounter(shell))
        {
            IsFolderReadOnly = kernel?.IsReadOnly(Environment.CurrentDirectory) == true,
        };
    });
}
