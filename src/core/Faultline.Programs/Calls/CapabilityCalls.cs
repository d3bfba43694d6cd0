using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Calls;

/// <summary>The calls that read and change the <see cref="Capabilities"/> of a process.</summary>
internal static class CapabilityCalls
{
    /// <summary>The versions of the structures. The first has 32 bits for each set, and the others 64.</summary>
    private const int First = 0x19980330, Second = 0x20071026, Newest = 0x20080522;

    private const ulong Known = (2UL << CAP_LAST_CAP) - 1;

    public static Answer Capget(ProgramThread thread)
    {
        (ulong header, ulong data) = thread.Arguments;
        if (!thread.Tracee.TryRead(header, out (int Version, int Id) asked)) return -EFAULT;
        var count = CountWords(thread, asked.Version);
        if (data == 0) return 0;
        if (count == 0 || asked.Id < 0) return -EINVAL;
        if (ProcessFamily.Find(thread, asked.Id)?.Process.Identity.Capabilities is not { } own) return -ESRCH;
        ReadOnlySpan<uint> words =
        [
            (uint)own.Effective, (uint)own.Permitted, (uint)own.Inheritable,
            (uint)(own.Effective >> 32), (uint)(own.Permitted >> 32), (uint)(own.Inheritable >> 32),
        ];
        return thread.Tracee.Write(data, MemoryMarshal.AsBytes(words[..count])) ? 0 : -EFAULT;
    }

    public static Answer Capset(ProgramThread thread)
    {
        (ulong header, ulong data) = thread.Arguments;
        if (!thread.Tracee.TryRead(header, out (int Version, int Id) asked)) return -EFAULT;
        var words = new uint[6];
        var given = MemoryMarshal.AsBytes(words.AsSpan(0, CountWords(thread, asked.Version)));
        if (given.IsEmpty) return -EINVAL;
        if (asked.Id != 0 && asked.Id != thread.OwnId) return -EPERM;
        if (thread.Tracee.Read(data, given) < given.Length) return -EFAULT;

        ulong SetAt(int place) => (words[place] | ((ulong)words[place + 3] << 32)) & Known;
        var own = thread.Process.Identity.Capabilities;
        var next = own with { Effective = SetAt(0), Permitted = SetAt(1), Inheritable = SetAt(2) };
        var mayInherit = own.Inheritable | (own.Has(CAP_SETPCAP) ? own.Bounding : own.Bounding & own.Permitted);
        if ((next.Inheritable & ~mayInherit) != 0) return -EPERM;
        if ((next.Permitted & ~own.Permitted) != 0 || (next.Effective & ~next.Permitted) != 0) return -EPERM;
        return Change(thread, next with { Ambient = own.Ambient & next.Permitted & next.Inheritable });
    }

    /// <summary>Answers the options of <c>prctl</c> for capabilities; null for any other.</summary>
    public static long? Prctl(ProgramThread thread)
    {
        (int option, ulong value) = thread.Arguments;
        var own = thread.Process.Identity.Capabilities;
        return option switch
        {
            PR_CAPBSET_DROP or PR_SET_SECUREBITS when !own.Has(CAP_SETPCAP) => -EPERM,
            PR_CAPBSET_READ or PR_CAPBSET_DROP when value > CAP_LAST_CAP => -EINVAL,
            PR_CAPBSET_READ => (long)(own.Bounding >> (int)value) & 1,
            PR_CAPBSET_DROP => Change(thread, own with { Bounding = own.Bounding & ~(1UL << (int)value) }),
            PR_GET_SECUREBITS => own.SecureBits,
            PR_SET_SECUREBITS => Change(thread, own with { SecureBits = (int)value }),
            PR_GET_KEEPCAPS => (own.SecureBits & SECBIT_KEEP_CAPS) != 0 ? 1 : 0,
            PR_SET_KEEPCAPS when value > 1 => -EINVAL,
            PR_SET_KEEPCAPS when value == 1 =>
                Change(thread, own with { SecureBits = own.SecureBits | SECBIT_KEEP_CAPS }),
            PR_SET_KEEPCAPS => Change(thread, own with { SecureBits = own.SecureBits & ~SECBIT_KEEP_CAPS }),
            PR_GET_NO_NEW_PRIVS when value == 0 => own.NoNewPrivileges ? 1 : 0,
            PR_SET_NO_NEW_PRIVS when value == 1 => Change(thread, own with { NoNewPrivileges = true }),
            PR_CAP_AMBIENT => Ambient(thread, own),
            _ => null,
        };
    }

    private static long Ambient(ProgramThread thread, Capabilities own)
    {
        (_, int command, ulong capability) = thread.Arguments;
        if (capability > CAP_LAST_CAP) return -EINVAL;
        var bit = 1UL << (int)capability;
        return command switch
        {
            PR_CAP_AMBIENT_IS_SET => (own.Ambient & bit) != 0 ? 1 : 0,
            PR_CAP_AMBIENT_RAISE when (own.Permitted & own.Inheritable & bit) == 0 => -EPERM,
            PR_CAP_AMBIENT_RAISE => Change(thread, own with { Ambient = own.Ambient | bit }),
            PR_CAP_AMBIENT_LOWER => Change(thread, own with { Ambient = own.Ambient & ~bit }),
            PR_CAP_AMBIENT_CLEAR_ALL => Change(thread, own with { Ambient = 0 }),
            _ => -EINVAL,
        };
    }

    private static long Change(ProgramThread thread, Capabilities next)
    {
        thread.Process.Identity = thread.Process.Identity with { Capabilities = next };
        return 0;
    }

    /// <summary>Gets the number of words of a version. For an unknown one, the program is told the newest.</summary>
    private static int CountWords(ProgramThread thread, int version)
    {
        if (version is First or Second or Newest) return version == First ? 3 : 6;
        thread.Tracee.Write(thread.Arguments[0], Newest);
        return 0;
    }
}
