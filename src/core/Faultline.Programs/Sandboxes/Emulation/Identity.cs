using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>The user and group that a process believes to have.</summary>
/// <remarks>
/// Servers such as PostgreSQL refuse to run as root. But without the right to trace others, root cannot read the memory of a process that
/// has become another user. So it only seems to.
/// </remarks>
internal sealed class Identity
{
    /// <summary>Gets whether it is needed: other users cannot change who they are.</summary>
    public static bool IsNeeded { get; } = Libc.Call(SystemCall.geteuid) == 0;

    public int User { get; private set; } = (int)Libc.Call(SystemCall.geteuid);

    public int Group { get; private set; } = (int)Libc.Call(SystemCall.getegid);

    public Identity Copy() => (Identity)MemberwiseClone();

    public long? Answer(KernelCall call)
    {
        switch (call.Name)
        {
            case SystemCall.getuid or SystemCall.geteuid:
                return User;
            case SystemCall.getgid or SystemCall.getegid:
                return Group;
            case SystemCall.getresuid or SystemCall.getresgid:
                for (var i = 0; i < 3; i++)
                    call.Tracee.Write(call.Arguments[i], call.Name == SystemCall.getresuid ? User : Group);
                return 0;
            case SystemCall.setuid or SystemCall.setreuid or SystemCall.setresuid:
                if (call.Int(call.Name == SystemCall.setuid ? 0 : 1) is var user and not -1) User = user;
                return Pretend(call);
            case SystemCall.setgid or SystemCall.setregid or SystemCall.setresgid:
                if (call.Int(call.Name == SystemCall.setgid ? 0 : 1) is var group and not -1) Group = group;
                return Pretend(call);
            case SystemCall.setgroups:
                return Pretend(call);
            default:
                return null;
        }
    }

    private static long Pretend(KernelCall call)
    {
        call.Thread.Differs($"{call.Name}", "leaves the rights of root");
        return 0;
    }
}
