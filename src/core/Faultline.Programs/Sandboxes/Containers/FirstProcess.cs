using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>Lets the main program of a container stand for PID 1, which really is the sandbox's own process.</summary>
/// <param name="Process">The program.</param>
/// <param name="IsShielded">Whether it ignores signals for which it has no handler.</param>
internal sealed record FirstProcess(ProgramProcess Process, bool IsShielded)
{
    private const string Folder = "/proc/1/";

    /// <summary>Gets whether the kernel would drop a signal. Only the engine can kill or stop PID 1.</summary>
    public bool Ignores(int signal, bool isFromInside)
    {
        if (signal is SIGKILL or SIGSTOP) return isFromInside;
        if (!IsShielded || signal is <= 0 or > SIGRTMAX or SIGCONT) return false;
        var (masks, threads) = (SignalMasks.Read(Process.Threads[0].Tracee), Process.Threads);
        return ((masks.Caught | masks.Blocked) & Signals.Bit(signal)) == 0
            && !threads.Exists(static thread => thread is { IsWaiting: true, Call: SystemCall.rt_sigtimedwait });
    }

    /// <summary>Gets the path that one below <c>/proc/1</c> stands for; null for any other.</summary>
    public string? Translate(string path) => path.StartsWith(Folder, StringComparison.Ordinal)
        && path[Folder.Length..] is var rest and (['f', 'd', '/', ..] or "cmdline" or "comm" or "environ")
            ? FormattableString.Invariant($"/proc/{Process.OwnId}/{rest}")
            : null;
}
