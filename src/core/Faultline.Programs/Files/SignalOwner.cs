using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>Who gets a signal when a simulated file becomes ready (<c>O_ASYNC</c> in <c>fcntl(2)</c>).</summary>
/// <param name="host">The host of the file.</param>
internal sealed class SignalOwner(ProgramHost host)
{
    /// <summary>Gets or sets whether the file has <c>O_ASYNC</c>.</summary>
    public bool IsOn { get; set; }

    /// <summary>Gets or sets the kernel's <c>f_owner_ex</c>: a thread, a process or a group, and its number.</summary>
    public (int Kind, int Id) Receiver { get; set; }

    /// <summary>Gets or sets the signal; 0 for <c>SIGIO</c>.</summary>
    public int Signal { get; set; }

    /// <summary>Sends the signal when the present call is over, because it can interrupt the caller.</summary>
    public void Tell()
    {
        if (IsOn && Receiver.Id != 0) host.Machine.After(0, Send);
    }

    private void Send()
    {
        var (signal, (kind, id)) = (Signal == 0 ? SIGIO : Signal, Receiver);
        foreach (var process in ProcessFamily.Of(host))
        {
            if (kind == F_OWNER_TID && process.Threads.Find(one => one.OwnId == id) is { } thread)
            {
                _ = Libc.Call(SystemCall.tkill, thread.Tracee.Id, signal);
                SignalCalls.Arrive(process, thread);
            }
            else if (kind != F_OWNER_TID && id == (kind == F_OWNER_PID ? process.OwnId : SignalCalls.GroupOf(process)))
            {
                SignalCalls.Send(process, signal);
            }
        }
    }
}
