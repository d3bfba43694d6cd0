using Faultline.Programs.Calls;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>The calls for the mode, the times and the extended attributes of a file.</summary>
/// <remarks>
/// Nobody can set the real <c>ctime</c>, and any reader moves the real <c>atime</c>, a snapshot too. So the
/// <see cref="FileTable"/> keeps virtual ones.
/// </remarks>
internal static class AttributeCalls
{
    /// <summary>The positions of <c>atime</c> and <c>mtime</c> in the argument of <c>utime</c>.</summary>
    private const ulong Accessed = 0, Modified = 1;

    /// <summary>Gets whether a call changes the mode or an extended attribute.</summary>
    public static bool SetsAttribute(SystemCall call) => SetsMode(call)
        || call is SystemCall.setxattr or SystemCall.lsetxattr or SystemCall.fsetxattr
        || call is SystemCall.removexattr or SystemCall.lremovexattr or SystemCall.fremovexattr;

    /// <summary>Gets whether a call is <c>utime</c> in any form.</summary>
    public static bool SetsTimes(SystemCall call) =>
        call is SystemCall.utime or SystemCall.utimes or SystemCall.futimesat or SystemCall.utimensat;

    /// <inheritdoc cref="OwnerCalls.Follow"/>
    public static Action<long>? Follow(ProgramThread thread)
    {
        var call = thread.Tracee.Registers.Call;
        if (!SetsAttribute(call) && !SetsTimes(call)) return null;
        if (SetsTimes(call) && TimeOf(thread, Modified) is { } wish) thread.Machine.VirtualTimes.Add(wish);
        var path = FileOf(thread);
        if (!FileTable.Has(path)) return null;
        var accessed = SetsTimes(call) ? TimeOf(thread, Accessed) : null;
        return _ =>
        {
            var file = thread.Sandbox.Table.InodeAt(path!);
            file.TouchedAt = thread.Clock.Date;
            file.AccessedAt = accessed ?? file.AccessedAt;
            if (SetsMode(call)) file.SetIdBits = 0;
        };
    }

    /// <summary>Finds the file of such a call, or of <c>access</c> or <c>getxattr</c> in any form.</summary>
    /// <returns>Its path without links; null if there is none.</returns>
    public static string? FileOf(ProgramThread thread)
    {
        var arguments = thread.Tracee.Registers.Arguments;
        string? Open() => OwnerCalls.Resolve(thread, (int)arguments[0], "", follows: true);
        string? Named(int folder, int argument, bool follows) =>
            thread.Tracee.ReadText(arguments[argument]) is [_, ..] path
                ? OwnerCalls.Resolve(thread, folder, path, follows)
                : null;
        return thread.Tracee.Registers.Call switch
        {
            SystemCall.fchmod or SystemCall.fsetxattr or SystemCall.fgetxattr or SystemCall.fremovexattr => Open(),
            SystemCall.futimesat or SystemCall.utimensat when thread.Tracee.Read<byte>(arguments[1]) == 0 => Open(),
            SystemCall.fchmodat or SystemCall.futimesat or SystemCall.faccessat =>
                Named((int)arguments[0], 1, follows: true),
            SystemCall.utimensat or SystemCall.faccessat2 =>
                Named((int)arguments[0], 1, follows: (arguments[3] & AT_SYMLINK_NOFOLLOW) == 0),
            SystemCall.lsetxattr or SystemCall.lgetxattr or SystemCall.lremovexattr =>
                Named(AT_FDCWD, 0, follows: false),
            _ => Named(AT_FDCWD, 0, follows: true),
        };
    }

    /// <summary>Gets a time that <c>utime</c> in any form asks for; null if it leaves that alone.</summary>
    private static TimeValue? TimeOf(ProgramThread thread, ulong position)
    {
        var call = thread.Tracee.Registers.Call;
        var times = thread.Tracee.Registers.Arguments[call is SystemCall.utime or SystemCall.utimes ? 1 : 2];
        var now = TimeValue.Nanoseconds(thread.Clock.Date);
        if (times == 0) return now;
        if (call == SystemCall.utime) return new(thread.Tracee.Read<long>(times + (position * sizeof(long))), 0);
        var time = thread.Tracee.Read<TimeValue>(times + (position * 2 * sizeof(long)));
        return (call, time.Fraction) switch
        {
            (SystemCall.utimensat, UTIME_NOW) => now,
            (SystemCall.utimensat, UTIME_OMIT) => null,
            (SystemCall.utimensat, _) => time,
            _ => time with { Fraction = unchecked(time.Fraction * Machine.Microsecond) },
        };
    }

    private static bool SetsMode(SystemCall call) =>
        call is SystemCall.chmod or SystemCall.fchmod or SystemCall.fchmodat;
}
