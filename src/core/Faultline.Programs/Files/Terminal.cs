using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>
/// An end of a pseudo-terminal. The kernel has its data and its settings, and the simulation does the waiting.
/// </summary>
/// <remarks>
/// The kernel passes data to the other end in a thread of its own. It waits for that thread only when somebody finds
/// nothing to read. So a reading goes on until it finds nothing, and after a write the tracer looks at the other end.
/// </remarks>
internal sealed class Terminal : OpenFile
{
    /// <summary>Where the kernel's <c>termios</c> has the local modes and the special characters.</summary>
    private const ulong ModesAt = 12, CharactersAt = 17;

    private readonly ProgramHost _host;
    private readonly bool _isMaster;
    private Readiness _readiness;
    private bool _isStale = true;

    /// <param name="machine">The simulation.</param>
    /// <param name="host">The host on which it was opened.</param>
    /// <param name="isMaster">Whether it is the end that stands for keyboard and screen.</param>
    public Terminal(Machine machine, ProgramHost host, bool isMaster)
        : base(machine)
    {
        (_host, _isMaster) = (host, isMaster);
        host.RealFiles.Terminals.Add(this);
        Change(maySignal: false);
    }

    /// <summary>Gets what the kernel said at the last <see cref="Refresh"/>.</summary>
    public override Readiness Readiness => _readiness;

    /// <summary>Asks the kernel what is ready, if that may have changed and the thread has this file.</summary>
    public void Refresh(ProgramThread thread)
    {
        if (!_isStale || thread.Process.Files.Find(this) is not { } fd) return;
        const Readiness wanted = POLLIN | POLLOUT | (Readiness)EPOLLPRI;
        var address = thread.Put((new PollEntry(fd, (ushort)wanted, 0), default(TimeValue)));
        _ = thread.Ask(SystemCall.ppoll, address, 1, address + sizeof(long), 0, 0);
        (_readiness, _isStale) = ((Readiness)thread.Tracee.Read<PollEntry>((ulong)address).Found, false);
        if (_readiness != Readiness.Nothing) Notify();
    }

    /// <summary>Something has happened that may have made any terminal of the host ready.</summary>
    /// <param name="maySignal">Whether the kernel may also have sent a signal, as for Ctrl+C or a hangup.</param>
    public void Change(bool maySignal)
    {
        foreach (var terminal in _host.RealFiles.Terminals)
        {
            terminal._isStale = true;
            terminal.Notify();
        }

        if (!maySignal) return;
        Machine.After(0, () =>
        {
            foreach (var process in Processes().ToList()) SignalCalls.Arrive(process);
        });
    }

    public override bool IsStream => true;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        var fd = thread.Process.Files.Find(this)!.Value;
        var settings = thread.Buffer();
        var isLines = false;
        if (!_isMaster && thread.Ask(SystemCall.ioctl, fd, TCGETS, (long)settings) == 0)
        {
            isLines = (thread.Tracee.Read<int>(settings + ModesAt) & ICANON) != 0;
            var isTimed = thread.Tracee.Read<byte>(settings + CharactersAt + VTIME) > 0;
            if (!isLines && (isTimed || thread.Tracee.Read<byte>(settings + CharactersAt + VMIN) > 1))
                thread.Differs("VMIN and VTIME of a terminal", "are ignored: a read waits for the first byte");
        }

        var result = Transfer(thread, SystemCall.read, fd, memory, isOnce: isLines);
        if (result >= 0) Change(maySignal: false);
        return result;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (_isMaster && LetInputArrive())
            thread.Differs("input of a terminal", "arrives in real time while earlier input is unread");
        var result = Transfer(thread, SystemCall.write, thread.Process.Files.Find(this)!.Value, memory, isOnce: false);
        if (result <= 0) return result;
        if (_isMaster) _ = LetInputArrive();
        Change(maySignal: _isMaster);
        return result;
    }

    protected override void Close()
    {
        _host.RealFiles.Terminals.Remove(this);
        Change(maySignal: true);
    }

    /// <summary>Lets the kernel read or write as much as it can without waiting.</summary>
    private static long Transfer(ProgramThread thread, SystemCall call, int fd, ReadOnlySpan<Block> memory, bool isOnce)
    {
        var flags = thread.Ask(SystemCall.fcntl, fd, F_GETFL);
        _ = thread.Ask(SystemCall.fcntl, fd, F_SETFL, flags | O_NONBLOCK);
        var (total, last) = (0L, 0L);
        foreach (var block in memory)
        {
            var done = 0L;
            while (done < (long)block.Length && !(isOnce && done > 0)
                && (last = thread.Ask(call, fd, (long)block.Address + done, (long)block.Length - done)) > 0)
            {
                done += last;
            }

            total += done;
            if (done < (long)block.Length) break;
        }

        _ = thread.Ask(SystemCall.fcntl, fd, F_SETFL, flags);
        if (total > 0 || last != -ERESTARTSYS) return total > 0 ? total : last;

        // A process in the background has got SIGTTIN or SIGTTOU.
        thread.Differs("job control of a terminal", "fails with EINTR where Linux repeats the call");
        return -EINTR;
    }

    /// <summary>Waits until the kernel has passed on what was typed, and its echo.</summary>
    /// <returns>Whether a terminal has unread input, behind which the kernel does not wait.</returns>
    private unsafe bool LetInputArrive()
    {
        var hasInput = false;
        foreach (var terminal in _host.RealFiles.Terminals.FindAll(static terminal => !terminal._isMaster))
        {
            if (Processes().FirstOrDefault(process => process.Files.Find(terminal) is not null) is not { } owner)
                continue;
            var link = owner.Threads[^1].Tracee.DescriptorLink(owner.Files.Find(terminal)!.Value);

            // For the tracer, /dev/tty would be its own terminal.
            if (SandboxFiles.LinkTarget(link)?.Contains("/pts/", StringComparison.Ordinal) != true) continue;
            using var file = SandboxFiles.OpenLink(link, O_RDONLY | O_NOCTTY | O_NONBLOCK);
            if (file is null) continue;
            var (entry, time) = (new PollEntry((int)file.DangerousGetHandle(), (ushort)POLLIN, 0), default(TimeValue));
            _ = Libc.Call(SystemCall.ppoll, (long)&entry, 1, (long)&time, 0);
            hasInput |= (entry.Found & (ushort)POLLIN) != 0;
        }

        return hasInput;
    }

    private IEnumerable<ProgramProcess> Processes() =>
        Machine.Threads.Select(static thread => thread.Process).Where(process => process.Host == _host).Distinct();
}
