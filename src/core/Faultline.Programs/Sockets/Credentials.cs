using System.Runtime.InteropServices;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Sockets;

/// <summary>Who is at the other end of a Unix socket. It is laid out as the kernel's <c>ucred</c>.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct Credentials(int Process, int User, int Group)
{
    public const int Size = 3 * sizeof(int);

    /// <summary>Gets those of a socket without another end.</summary>
    public static Credentials None => new(0, -1, -1);

    /// <summary>Gets those of a message that was sent before anybody asked for them.</summary>
    public static Credentials Unknown => new(0, 65_534, 65_534);

    /// <summary>Gets those of a thread.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="isEffective">Whether the effective user and group count, and not the real ones.</param>
    public static Credentials Of(ProgramThread thread, bool isEffective)
    {
        var own = thread.Process.Identity;
        var (user, group) = isEffective ? own.Owner : (own.Users.Real, own.Groups.Real);
        return new Credentials(thread.Process.OwnId, user, group);
    }

    /// <summary>Checks whether a thread may claim them. No program has the right to name another process.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public long CheckFor(ProgramThread thread)
    {
        if (User == -1 || Group == -1) return -EINVAL;
        var (real, effective) = (Of(thread, isEffective: false), Of(thread, isEffective: true));
        var isOwn = (User == real.User || User == effective.User) && (Group == real.Group || Group == effective.Group);
        return Process == real.Process && (isOwn || effective.User == 0) ? 0 : -EPERM;
    }
}
