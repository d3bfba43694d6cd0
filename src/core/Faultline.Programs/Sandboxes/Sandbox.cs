using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>
/// A place of their own for the programs of one host: process numbers from 1, the same addresses in each run, a host name, and all files
/// of this machine or of an image, whose changes end with the sandbox.
/// </summary>
/// <remarks>The virtual methods have something to do only where the sandbox is emulated.</remarks>
/// <param name="table">What programs see of its files.</param>
internal abstract partial class Sandbox(FileTable table) : IDisposable
{
    public const string NamesFile = "/etc/hosts";
    protected const string ResolverFile = "/etc/resolv.conf";
    protected const string OwnNames = "127.0.0.1 localhost\n::1 localhost\n";

    /// <summary>Is empty for programs, unless their host has a stated limit.</summary>
    public const string GroupFolder = "/sys/fs/cgroup";

    /// <summary>Folders that the kernel fills.</summary>
    public static readonly string[] KernelFolders = ["/dev", "/proc", "/sys"];

    /// <summary>Gets the container that it shows; null for the files of this machine.</summary>
    public Container? Container => table as Container;

    public FileTable Table => table;

    /// <summary>Gets the files that its programs see.</summary>
    public abstract SandboxFiles Files { get; }

    /// <summary>Gets a process that outlives its programs, and can hold descriptors for them.</summary>
    public abstract Launcher Keeper { get; }

    /// <summary>Gets a path on each file system that holds nothing but its changed files.</summary>
    public virtual IEnumerable<string> FileSystems => [];

    /// <summary>Gets the folder of this machine that holds them instead; null for none.</summary>
    public virtual string? TemporaryFolder => null;

    /// <summary>Gets the calls at which its programs stop besides the usual ones.</summary>
    public CallRule[] MoreStops { get; init; } = [];

    /// <summary>Gets the filter that selects the calls at which its programs stop.</summary>
    public byte[] Filter => MoreStops is [] ? UsualFilter : CallFilter.With(MoreStops, UsualFilter);

    /// <summary>Gets that filter without <see cref="MoreStops"/>.</summary>
    protected abstract byte[] UsualFilter { get; }

    /// <summary>Gets the files that each container has in place of its image's.</summary>
    public static (string Path, string Text)[] FilesOfHost(string hostName, string names) =>
    [
        (NamesFile, OwnNames + names), (ResolverFile, NameServer.Settings), ("/etc/hostname", hostName + "\n"),
        ("/.dockerenv", ""),
    ];

    /// <summary>Gets the lists of users and groups of this machine, each with a line for the host's user.</summary>
    protected static (string Path, string Text)[] AccountFiles()
    {
        var (name, (user, group)) = (Identity.UsualName, Identity.Usual.Owner);
        static (string, string) With(string path, FormattableString own)
        {
            // Root stays first, and the new line comes before any other with its number.
            var lines = File.Exists(path) ? File.ReadAllLines(path) : [];
            var line = FormattableString.Invariant(own);
            return (path, string.Join('\n', [.. lines.Take(1), line, .. lines.Skip(1), ""]));
        }

        return
        [
            With("/etc/passwd", $"{name}:x:{user}:{group}::{FixedPaths.Home}:/bin/sh"),
            With("/etc/group", $"{name}:x:{group}:"),
        ];
    }

    /// <summary>Creates a folder and those above it, as far as that is possible.</summary>
    public abstract void MakeFolders(string path);

    /// <summary>Starts a program, which stops before its first instruction.</summary>
    /// <param name="path">The program's file.</param>
    /// <param name="program">Its arguments, variables, folder and memory.</param>
    /// <returns>Its thread.</returns>
    /// <exception cref="ProgramException">The kernel cannot start it.</exception>
    public abstract Tracee Start(string path, ProgramOptions program);

    /// <summary>Creates or replaces a file in a folder that exists. No fault of a disk undoes that.</summary>
    public abstract void WriteFile(string path, string text);

    /// <summary>Changes the names of hosts that programs find.</summary>
    public void WriteNames(string names) => WriteFile(NamesFile, OwnNames + names);

    /// <summary>Gets the paths of the files and folders that its programs may have created or changed.</summary>
    public abstract IEnumerable<string> ChangedPaths();

    /// <summary>Removes its shared memory, and what programs have added to <c>/dev</c>. None of them runs.</summary>
    public abstract void ClearMemory();

    /// <summary>Ends every program in the sandbox.</summary>
    public abstract void Dispose();

    /// <summary>Gets a path by which the tracer can open the program of a thread.</summary>
    public virtual string ProgramLink(Tracee thread) => thread.ProcessFile("exe");

    /// <summary>Gets the path of the program of a thread.</summary>
    public string ProgramPath(Tracee thread) =>
        Files.PathOf(SandboxFiles.LinkTarget(ProgramLink(thread)) ?? ProgramLink(thread));

    /// <summary>A new program is about to execute its first instruction.</summary>
    public virtual void OnProgram(ProgramThread thread)
    {
    }

    /// <summary>Finishes the call at which a thread has stopped, if it has stopped only for the sandbox.</summary>
    /// <returns>Whether that was so.</returns>
    public bool TryFinishAlone(ProgramThread thread)
    {
        if (CallFilter.Selects(thread.Tracee.Registers)) return false;
        if (AttributeCalls.SetsAttribute(thread.Tracee.Registers.Call)) FinishAndFollow(thread);
        else TryFinish(new KernelCall(thread));
        return true;
    }

    /// <inheritdoc cref="Tracee.FinishCall"/>
    public bool FinishCall(ProgramThread thread)
    {
        if (!FinishAndFollow(thread)) return false;
        RealLimits.AfterCall(thread);
        return true;
    }

    /// <summary>Finishes the call at which a thread stands, if the sandbox has to change it.</summary>
    /// <returns>Whether the thread is at the end of the call; null if the call needs no change.</returns>
    protected abstract bool? TryFinish(KernelCall call);

    /// <summary>Finishes a call, and enters its effect into the <see cref="Table"/>.</summary>
    private bool FinishAndFollow(ProgramThread thread)
    {
        var note = OwnerCalls.Follow(thread, table);
        var isAtEnd = TryFinish(new KernelCall(thread)) ?? thread.Tracee.FinishCall();
        if (isAtEnd && thread.Tracee.Registers.Result is >= 0 and var result) note?.Invoke(result);
        return isAtEnd;
    }
}
