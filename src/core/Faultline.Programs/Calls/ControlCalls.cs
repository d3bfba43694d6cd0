using Faultline.Programs.Files;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls that ask and change the settings of an open file. The real one behind a simulated file keeps its flags.
/// </summary>
internal static class ControlCalls
{
    public static Answer Fcntl(ProgramThread thread)
    {
        (int fd, int command, int value) = thread.Arguments;
        switch (command, thread.Process.Files[fd])
        {
            case (F_DUPFD or F_DUPFD_CLOEXEC, _):
                return FileCalls.Dup(thread);
            case (F_SETLKW or F_OFD_SETLKW, _):
                return LockCalls.SetLock(thread);
            case (F_GETLK or F_OFD_GETLK, _):
                return LockCalls.GetLock(thread);
            case (F_SETLEASE, _) when value != F_UNLCK:
                return LockCalls.SetLease(thread);
            case (F_NOTIFY, _) when (value & ~DN_MULTISHOT) != 0:
                thread.Differs(nameof(F_NOTIFY), "also reports the simulator's own use of files");
                thread.Process.Host.RealFiles.ExpectSignals(thread.Process);
                return Answer.Kernel;
            case (F_SETOWN or F_SETOWN_EX or F_SETSIG, { } file):
                if (thread.RunInKernel() == 0) SetOwner(thread, file, command, value);
                return Answer.Done;
            case (F_GETPIPE_SZ, PipeEnd end):
                return end.Pipe.Size;
            case (F_SETPIPE_SZ, PipeEnd end):
                return end.Pipe.Resize(thread, (uint)value);
            case (F_GETFL, PipeEnd { Pipe.HasName: true } end):
                // The real one was opened in a way that does not wait.
                var flags = thread.RunInKernel() & ~(O_ACCMODE | O_NONBLOCK);
                return flags | (long)end.Access | (end.IsNonblocking ? O_NONBLOCK : 0L);
            case (F_GETFL, { StandInAccess: { } access }):
                return (thread.RunInKernel() & ~O_ACCMODE) | (long)access;
            case (F_SETFL, { } file):
                file.IsNonblocking = (value & O_NONBLOCK) != 0;
                (file as PipeEnd)?.WritesPackets = (value & O_DIRECT) != 0;
                SetAsync(thread, file, (value & O_ASYNC) != 0);
                return Answer.Kernel;
            default:
                return Answer.Kernel;
        }
    }

    public static Answer Ioctl(ProgramThread thread)
    {
        (int fd, uint request, ulong value) = thread.Arguments;
        if (thread.Process.Files[fd] is not { } file) return Answer.Kernel;
        switch (request)
        {
            case FIONBIO:
                file.IsNonblocking = thread.Tracee.Read<int>(value) != 0;
                return Answer.Kernel;
            case FIOASYNC:
                SetAsync(thread, file, thread.Tracee.Read<int>(value) != 0);
                return Answer.Kernel;
            case FIONCLEX or FIOCLEX:
                return Answer.Kernel;
            case TIOCGPTPEER when file is Terminal:
                return thread.Open(() => new Terminal(thread.Machine, thread.Process.Host, isMaster: false)
                {
                    IsNonblocking = FileCalls.IsNonblocking(value),
                });
            case var _ when file is Terminal terminal:
                _ = thread.RunInKernel();
                if (request is not (TCGETS or TCGETS2)) terminal.Change(maySignal: true);
                return Answer.Done;
            case var _ when file.Teletype?.Control(thread) is { } answer:
                return answer;
            case var _ when file is Sockets.SimulatedSocket socket
                && SocketControlCalls.Ioctl(thread, socket) is { } result:
                return result;
            case FIONREAD when file is PipeEnd or WatchList or StandardInput:
                if (file is StandardInput { IsIdle: false })
                    thread.Differs("FIONREAD of the standard input", "gives 0");
                return thread.Tracee.TryWrite(value, file.Available) ? 0 : -EFAULT;
            default:
                // Programs ask any file whether it is a terminal, which Linux refuses too.
                var isQuestion = request is TCGETS or TCGETS2 or TIOCGWINSZ or TIOCGPGRP or FIONREAD;
                if (!isQuestion && file is not (PipeEnd or StandardInput or StandardOutput))
                    thread.Differs(FormattableString.Invariant($"ioctl 0x{request:x}"), "fails with ENOTTY");
                return file is RandomDevice or ReadinessList ? -EINVAL : -ENOTTY;
        }
    }

    /// <summary>Linux sends signals for pipes, sockets and terminals. The real terminal sends its own.</summary>
    private static void SetAsync(ProgramThread thread, OpenFile file, bool isOn)
    {
        if (file is Terminal && isOn) thread.Process.Host.RealFiles.ExpectSignals(thread.Process);
        else if (file is PipeEnd or Sockets.SimulatedSocket) (isOn ? OwnerOf(thread, file) : file.Owner)?.IsOn = isOn;
        else if (isOn && file is (WatchList or StandardInput)) thread.Differs(nameof(O_ASYNC), "sends no signal");
    }

    private static void SetOwner(ProgramThread thread, OpenFile file, int command, int value)
    {
        var owner = OwnerOf(thread, file);
        if (command == F_SETOWN) owner.Receiver = (value < 0 ? F_OWNER_PGRP : F_OWNER_PID, Math.Abs(value));
        else if (command == F_SETOWN_EX) owner.Receiver = thread.Tracee.Read<(int, int)>(thread.Arguments[2]);
        else owner.Signal = value;
        if (command == F_SETSIG && value != 0) thread.Differs(nameof(F_SETSIG), "gives no si_fd");
    }

    private static SignalOwner OwnerOf(ProgramThread thread, OpenFile file) =>
        file.Owner ??= new SignalOwner(thread.Process.Host);
}
