using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>The user and group that a process believes to have.</summary>
/// <remarks>
/// Servers such as PostgreSQL refuse to run as root. But without the right to trace others, root cannot read the memory of a process that
/// has become another user. So it only seems to.
/// </remarks>
internal sealed class Identity
{
    private static readonly bool IsRoot = Libc.Call(SystemCall.EffectiveUser) == 0;

    public static int[] Calls => !IsRoot ? [] :
    [
        SystemCall.User, SystemCall.EffectiveUser, SystemCall.AllUsers, SystemCall.SetUser, SystemCall.SetTwoUsers, SystemCall.SetAllUsers,
        SystemCall.Group, SystemCall.EffectiveGroup, SystemCall.AllGroups, SystemCall.SetGroup, SystemCall.SetTwoGroups,
        SystemCall.SetAllGroups, SystemCall.SetOtherGroups,
    ];

    public int User { get; private set; } = (int)Libc.Call(SystemCall.EffectiveUser);

    public int Group { get; private set; } = (int)Libc.Call(SystemCall.EffectiveGroup);

    public Identity Copy() => (Identity)MemberwiseClone();

    public long? Answer(KernelCall call)
    {
        switch (call.Number)
        {
            case SystemCall.User or SystemCall.EffectiveUser:
                return User;
            case SystemCall.Group or SystemCall.EffectiveGroup:
                return Group;
            case SystemCall.AllUsers or SystemCall.AllGroups:
                for (var i = 0; i < 3; i++) call.Tracee.Write(call.Arguments[i], call.Number == SystemCall.AllUsers ? User : Group);
                return 0;
            case SystemCall.SetUser or SystemCall.SetTwoUsers or SystemCall.SetAllUsers:
                if (call.Int(call.Number == SystemCall.SetUser ? 0 : 1) is var user and not -1) User = user;
                return 0;
            case SystemCall.SetGroup or SystemCall.SetTwoGroups or SystemCall.SetAllGroups:
                if (call.Int(call.Number == SystemCall.SetGroup ? 0 : 1) is var group and not -1) Group = group;
                return 0;
            case SystemCall.SetOtherGroups:
                return 0;
            default:
                return null;
        }
    }
}
