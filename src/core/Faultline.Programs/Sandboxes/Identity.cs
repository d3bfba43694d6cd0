using Faultline.Programs.Sandboxes.Emulation;

namespace Faultline.Programs.Sandboxes;

/// <summary>Who a process believes to be, while it keeps the rights of the user who runs Faultline.</summary>
/// <remarks>
/// Servers such as PostgreSQL refuse to run as root, and images change to users of their own. But an ordinary user has
/// only one number, and without the right to trace others, root cannot read the memory of another user's process.
/// </remarks>
/// <param name="Users">Its users.</param>
/// <param name="Groups">Its groups.</param>
/// <param name="Others">Its supplementary groups.</param>
internal sealed record Identity(Identity.Ids Users, Identity.Ids Groups, int[] Others)
{
    /// <summary>The name of the <see cref="Usual"/> user and group.</summary>
    public const string UsualName = "faultline";

    private const int MaxGroups = 65_536;

    public Identity(int user, int group, int[] others)
        : this(new Ids(user, user, user), new(group, group, group), others)
    {
    }

    /// <summary>Gets the user of a host without an image. Some servers refuse root, and some scripts need it.</summary>
    public static Identity Usual { get; } = new(1000, 1000, [1000]) { MaySwitch = true };

    /// <summary>Gets whether it can once become any other user, although it is not root.</summary>
    public bool MaySwitch { get; private init; }

    /// <summary>Gets its effective user and group, which own the files that it creates.</summary>
    public (int User, int Group) Owner => (Users.Effective, Groups.Effective);

    /// <summary>Gets whether it may do what only root may, such as changing its user.</summary>
    public bool IsPrivileged => Users.Effective == 0 || MaySwitch || Capabilities.Has(CAP_SETUID);

    /// <summary>Gets its capabilities. It has none before its first program starts.</summary>
    public Capabilities Capabilities { get; init; } = new();

    /// <summary>The right to change groups can outlast root, as in setpriv.</summary>
    private bool MaySetGroups => IsPrivileged || Capabilities.Has(CAP_SETGID);

    /// <summary>Gets the users that decide about its capabilities.</summary>
    private Ids CapableUsers => MaySwitch ? new(0, 0, 0) : Users;

    /// <summary>Gets it with what the file of a new program grants.</summary>
    public Identity AfterExec(ProgramPrivileges file)
    {
        var (user, group) = (file.User ?? Users.Effective, file.Group ?? Groups.Effective);
        var next = this with { Users = new(Users.Real, user, user), Groups = new(Groups.Real, group, group) };
        return next with { Capabilities = Capabilities.AfterExec(next.CapableUsers, file) };
    }

    /// <summary>Gets it after the start of a program. Those that change the user ask for no password.</summary>
    public Identity In(string program) => MaySwitch && program is "su" or "runuser" or "sudo" ? new(0, 0, [0]) : this;

    /// <summary>Answers a call that asks for it or changes it; null for any other.</summary>
    public static long? Answer(KernelCall call)
    {
        var (own, process) = (call.Thread.Process.Identity, call.Thread.Process);
        switch (call.Name)
        {
            case SystemCall.getuid or SystemCall.geteuid:
                return call.Name == SystemCall.getuid ? own.Users.Real : own.Users.Effective;
            case SystemCall.getgid or SystemCall.getegid:
                return call.Name == SystemCall.getgid ? own.Groups.Real : own.Groups.Effective;
            case SystemCall.getresuid or SystemCall.getresgid:
                var all = (call.Name == SystemCall.getresuid ? own.Users : own.Groups).All;
                return all.Index().All(id => call.Tracee.TryWrite(call.Arguments[id.Index], id.Item)) ? 0 : -EFAULT;
            case SystemCall.getgroups:
                if (call.Int(0) == 0) return own.Others.Length;
                return call.Int(0) < own.Others.Length ? -EINVAL
                    : call.Tracee.Write(
                        call.Arguments[1], own.Others.SelectMany(BitConverter.GetBytes).ToArray().AsSpan())
                        ? own.Others.Length
                        : -EFAULT;
            case SystemCall.setuid or SystemCall.setreuid or SystemCall.setresuid:
                // Programs that have given up root check that they cannot get it back.
                var users = own.Users.After(call, own.IsPrivileged);
                if (!own.IsPrivileged && users.All.Except(own.Users.All).Any()) return -EPERM;
                var capabilities = own.Capabilities.AfterSwitch(own.CapableUsers, users);
                process.Identity = own with { Users = users, MaySwitch = false, Capabilities = capabilities };
                return 0;

            case SystemCall.setgid or SystemCall.setregid or SystemCall.setresgid:
                var groups = own.Groups.After(call, own.MaySetGroups);
                if (!own.MaySetGroups && groups.All.Except(own.Groups.All).Any()) return -EPERM;
                process.Identity = own with { Groups = groups };
                return 0;
            case SystemCall.setgroups:
                if (!own.MaySetGroups) return -EPERM;
                if (call.Int(0) is < 0 or > MaxGroups) return -EINVAL;
                int[] others = [.. Enumerable.Range(0, call.Int(0))
                    .Select(i => call.Tracee.Read<int>(call.Arguments[1] + (ulong)(i * sizeof(int)))).Order()];
                process.Identity = own with { Others = others };
                return 0;
            default:
                return null;
        }
    }

    /// <summary>The three users or groups of a process (<c>credentials(7)</c>).</summary>
    internal readonly record struct Ids(int Real, int Effective, int Saved)
    {
        public int[] All => [Real, Effective, Saved];

        /// <summary>Gets them after a call that sets some. An argument of -1 changes nothing.</summary>
        public Ids After(KernelCall call, bool isRoot)
        {
            int Given(int argument, int kept) => call.Int(argument) == -1 ? kept : call.Int(argument);
            var (real, effective) = (Given(0, Real), Given(1, Effective));
            return call.Name switch
            {
                SystemCall.setuid or SystemCall.setgid =>
                    isRoot ? new(real, real, real) : this with { Effective = real },
                SystemCall.setreuid or SystemCall.setregid =>
                    new(real, effective,
                        call.Int(0) != -1 || (call.Int(1) != -1 && effective != Real) ? effective : Saved),
                _ => new(real, effective, Given(2, Saved)),
            };
        }
    }
}
