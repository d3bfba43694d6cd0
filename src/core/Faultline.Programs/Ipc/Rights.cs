using Faultline.Programs.Machines;

namespace Faultline.Programs.Ipc;

/// <summary>Who may use a queue or a set of semaphores. It is laid out as the kernel's <c>ipc64_perm</c>.</summary>
internal readonly record struct Rights(
    int Key, uint User, uint Group, uint Creator, uint CreatorsGroup, int Mode, long Sequence = 0, long Unused = 0,
    long AlsoUnused = 0)
{
    public const int Read = 4, Write = 2;

    private const int AllBits = 0b111_111_111;

    /// <summary>Gets those of something that a thread creates.</summary>
    public static Rights For(ProgramThread thread, int key, int mode)
    {
        var (user, groups) = IdentityOf(thread);
        return new Rights(key, user, groups[0], user, groups[0], mode & AllBits);
    }

    /// <summary>Gets whether a thread may exceed the usual limits.</summary>
    public static bool IsRoot(ProgramThread thread) => IdentityOf(thread).User == 0;

    /// <summary>Gets whether a thread has some of the rights <see cref="Read"/> and <see cref="Write"/>.</summary>
    public bool Allow(ProgramThread thread, int wanted)
    {
        if ((Mode & (Mode >> 3) & (Mode >> 6) & wanted) == wanted) return true;
        var (user, groups) = IdentityOf(thread);
        var shift = user == User || user == Creator ? 6 : groups.Contains(Group) || groups.Contains(CreatorsGroup) ? 3
            : 0;
        return user == 0 || ((Mode >> shift) & wanted) == wanted;
    }

    /// <summary>Gets whether a thread may change these rights, and remove what has them.</summary>
    public bool BelongTo(ProgramThread thread) =>
        IdentityOf(thread).User is var user && (user == 0 || user == User || user == Creator);

    /// <summary>Gets the rights after <c>IPC_SET</c>.</summary>
    public Rights With(Rights given) =>
        this with { User = given.User, Group = given.Group, Mode = given.Mode & AllBits };

    private static (uint User, uint[] Groups) IdentityOf(ProgramThread thread)
    {
        var own = thread.Process.Identity;
        return ((uint)own.Owner.User, [(uint)own.Owner.Group, .. own.Others.Select(static other => (uint)other)]);
    }
}
