using Faultline.Programs.Assertions;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tls;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that open a file by its path. Most files are the kernel's, and some are simulated.</summary>
internal static class OpenCalls
{
    public static Answer Open(ProgramThread thread) => Open(thread, AT_FDCWD, pathArgument: 0);

    public static Answer Openat(ProgramThread thread) => Open(thread, folder: thread.Int(0), pathArgument: 1);

    public static Answer Creat(ProgramThread thread) =>
        SdkCalls.Open(thread, thread.ReadPath(0, null), thread.Arguments[0], O_WRONLY) ?? NameCalls.Open(thread);

    private static Answer Open(ProgramThread thread, int folder, int pathArgument)
    {
        var (name, flags) = (thread.Arguments[pathArgument], thread.Int(pathArgument + 1));
        var given = thread.Tracee.ReadText(name);
        ProcessorFiles.Observe(thread, given);
        if ((flags & (O_PATH | O_DIRECTORY)) != 0 || given.Length == 0) return NameCalls.Open(thread);
        if (OwnStatFile.TryOpen(thread, given, name)) return Answer.Done;
        var path = thread.Sandbox.Files.FullPath(thread.Tracee, given, SandboxFiles.LinkOf(folder));
        if (SdkCalls.Open(thread, path, name, flags) is { } answer) return answer;
        if (path == KeyLog.Path) return OpenKeyLog(thread, name, flags);
        var meant = (flags & O_ACCMODE) != O_RDONLY && (flags & O_NOFOLLOW) == 0 ? AfterLink(thread, path) : path;
        if (meant == "/dev/tty" && thread.Process.Root.Teletype is { } terminal && terminal.Controls(thread))
        {
            Redirect(thread, pathArgument, "/dev/null");
            return thread.Open(() => terminal.Open(flags));
        }

        var ofFirst = thread.Sandbox.Container?.First?.Translate(meant);
        if (ofFirst is not null) Redirect(thread, pathArgument, ofFirst);
        switch (FileBehind(thread, ofFirst ?? meant))
        {
            case PipeEnd end:
                return thread.Open(() => new PipeEnd(thread.Machine, end.Pipe, flags).Attach());
            case Terminal:
                return OpenDevice(thread, flags);
            case { } same:
                return thread.Open(() => same);
            case null when ofFirst is not null:
                _ = thread.RunInKernel();
                return Answer.Done;
        }

        if (FixedText.NameOf(thread, path) is { } known && (flags & O_ACCMODE) == O_RDONLY)
        {
            if (thread.RunInKernel() is var fd and >= 0 && FixedText.TryReplace(thread, (int)fd, known, name))
                ProcessorFiles.Correct(thread, (int)fd, known);
            return Answer.Done;
        }

        var state = thread.Sandbox.Files.StateAt(path);
        if (state is not null) thread.Machine.Used.Open(thread.Process.Host, path, state.Value);
        return state switch
        {
            { IsNamedPipe: true, Id: var pipe } when (~flags & (O_CREAT | O_EXCL)) != 0 =>
                thread.Machine.NamedPipes.Open(thread, pipe, pathArgument + 1),
            { IsDevice: true } when path != "/dev/null" => OpenDevice(thread, flags),
            _ => LockCalls.AwaitLease(thread, path, flags) ?? NameCalls.Open(thread),
        };
    }

    private static Answer OpenKeyLog(ProgramThread thread, ulong name, int flags)
    {
        SdkCalls.PrepareFileInMemory(thread, name, flags);
        return thread.Open(() => new KeyLogFile(thread.Machine));
    }

    /// <summary>Gives the kernel another path than the program has named.</summary>
    private static void Redirect(ProgramThread thread, int argument, string path)
    {
        var arguments = thread.Arguments;
        thread.Tracee.Write(arguments[argument] = thread.Buffer(), PathText.BytesOf(path + "\0").AsSpan());
        thread.Tracee.Registers.Arguments = arguments;
    }

    /// <summary>
    /// Lets the kernel open a device. Its name, whatever links led to it, says whether it is simulated.
    /// </summary>
    private static Answer OpenDevice(ProgramThread thread, int flags)
    {
        var fd = (int)thread.RunInKernel();
        if (fd < 0) return Answer.Done;
        var device = thread.Sandbox.Files.PathOf(SandboxFiles.PathOf(thread.Tracee, fd) ?? "");
        OpenFile? file = device.Split('/') switch
        {
            ["", "dev", "urandom" or "random"] => new RandomDevice(thread.Machine),
            ["", "dev", .., "ptmx"] => new Terminal(thread.Machine, thread.Process.Host, isMaster: true),
            ["", "dev", "tty"] or ["", "dev", "pts", _] =>
                new Terminal(thread.Machine, thread.Process.Host, isMaster: false),
            _ => null,
        };
        file?.IsNonblocking = (flags & O_NONBLOCK) != 0;
        thread.Process.Files[fd] = file;
        return Answer.Done;
    }

    /// <summary>Follows a link, because images link their log files to <c>/dev/stdout</c>.</summary>
    private static string AfterLink(ProgramThread thread, string path)
    {
        if (SandboxFiles.IsKernels(path) || thread.Sandbox.Container is null) return path;
        using var link = thread.Sandbox.Files.Open(path, O_PATH | O_NOFOLLOW);
        return link is not null && SandboxFiles.LinkTarget("", link.DangerousGetHandle()) is ['/', ..] target
            ? target
            : path;
    }

    /// <summary>Gets the simulated file that a path such as <c>/dev/stdout</c> or <c>/proc/2/fd/1</c> means.</summary>
    private static OpenFile? FileBehind(ProgramThread thread, string path)
    {
        if (!SandboxFiles.IsKernels(path)) return null;
        var (process, number) = path.Split('/') switch
        {
            ["", "dev", "stdin"] => (thread.Process, "0"),
            ["", "dev", "stdout"] => (thread.Process, "1"),
            ["", "dev", "stderr"] => (thread.Process, "2"),
            ["", "dev", "fd", var fd] => (thread.Process, fd),
            ["", "proc", "self" or "thread-self", "fd", var fd] => (thread.Process, fd),
            ["", "proc", var owner, "fd", var fd] when int.TryParse(owner, out var id) => (thread.Machine.Threads
                .Find(other => other.Process.Host == thread.Process.Host && other.Process.OwnId == id)?.Process, fd),
            _ => (null, ""),
        };
        return int.TryParse(number, out var descriptor) ? process?.Files[descriptor] : null;
    }
}
