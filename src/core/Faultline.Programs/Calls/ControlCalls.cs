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
            case (F_NOTIFY, _) when (value & ~DN_MULTISHOT) != 0:
                // The kernel would send signals by itself, and let other programs wait.
                thread.Differs(command == F_NOTIFY ? "F_NOTIFY" : "F_SETLEASE", "fails with EINVAL");
                return -EINVAL;
            case (F_GETPIPE_SZ, PipeEnd end):
                return end.Pipe.Size;
            case (F_SETPIPE_SZ, PipeEnd end):
                return end.Pipe.Resize(thread, (uint)value);
            case (F_GETFL, PipeEnd { Pipe.HasName: true } end):
                // The real one was opened in a way that does not wait.
                var flags = thread.RunInKernel() & ~(O_ACCMODE | O_NONBLOCK);
                return flags | (long)end.Access | (end.IsNonblocking ? O_NONBLOCK : 0L);
            case (F_SETFL, { } file):
                file.IsNonblocking = (value & O_NONBLOCK) != 0;
                (file as PipeEnd)?.WritesPackets = (value & O_DIRECT) != 0;
                if ((value & O_ASYNC) != 0) thread.Differs("O_ASYNC", "sends no signal");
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
                if (thread.Tracee.Read<int>(value) != 0) thread.Differs("O_ASYNC", "sends no signal");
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
                if (request != TCGETS) terminal.Change(maySignal: true);
                return Answer.Done;
            case var _ when file is Sockets.SimulatedSocket socket
                && SocketControlCalls.Ioctl(thread, socket) is { } result:
                return result;
            case FIONREAD when file is PipeEnd or WatchList or StandardInput:
                if (file is StandardInput) thread.Differs("FIONREAD of the standard input", "gives 0");
                return thread.Tracee.TryWrite(value, file.Available) ? 0 : -EFAULT;
            default:
                // Programs ask any file whether it is a terminal, which Linux refuses too.
                var isQuestion = request is TCGETS or TIOCGWINSZ or TIOCGPGRP or FIONREAD;
                if (!isQuestion && file is not (PipeEnd or StandardInput or StandardOutput))
                    thread.Differs(FormattableString.Invariant($"ioctl 0x{request:x}"), "fails with ENOTTY");
                return file is RandomDevice or ReadinessList ? -EINVAL : -ENOTTY;
        }
    }
}
