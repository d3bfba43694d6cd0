using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Code;

/// <summary>Lets programs in Go make the most frequent calls of their runtime without a stop, on x64.</summary>
/// <remarks>
/// <para>
/// Nothing else happens before a thread's next stop. So the tracer can say in advance that no socket is ready, and that
/// the one it has just used has nothing to read. A thread that it wakes cannot run yet, so that is only noted until the
/// stop. Sleeps are only marked, for <see cref="GoMonitor"/>.
/// </para>
/// <para>
/// The runtime makes these calls in four functions, which are known by their instructions. Where a version of Go has others, its calls
/// stop like those of any program. <see cref="Code"/> is the result of <c>as GoShortcuts.s</c> and <c>objcopy -O binary -j .text</c>.
/// </para>
/// </remarks>
internal static class GoShortcuts
{
    private const ulong SleepEntry = 0xd0;
    private const long NoDescriptor = long.MinValue;
    private const byte NoOperation = 0x90;

    /// <summary>Fills the note of a woken thread, so that the next wake stops.</summary>
    private const ulong NoRoom = 1;

    private static readonly ulong Address = ClockPage.Address + 0x20000;

    public static readonly byte[] Code = Convert.FromBase64String(
        "SIt8JBCLdCQYi1QkHEyLVCQgTItEJChEi0wkMLjKAAAASbsAAAAAAFUAAIH+gQAAAA+FfwAAAIP6AXV6SYN7IAB1c0mJeyAxwOtjzMzM"
        + "zMyLfCQQSIt0JBiLVCQgRItUJCRFMcC4GQEAAOsQzMzMzEmJ8kiJ+kiJzkiJ30m7AAAAAABVAABJgXsI6AMAAH0mSIXAdCRIPRkBAAB1"
        + "GUWF0nUUSTt7KHUOMcBJ/0MISYED6AMAAMMPBcNJO3swdfdIhdJ08kjHwPX////r3czMzEiNfCQIMfa4IwAAAA8Fww==");

    /// <summary>The functions up to their <c>syscall</c>, and where their parts of <c>GoShortcuts.s</c> begin.</summary>
    private static readonly (byte[] Instructions, ulong Entry)[] Functions =
    [
        (Convert.FromHexString("488b7c24088b7424108b5424144c8b5424184c8b442420448b4c2428b8ca0000000f05"), 0),
        (Convert.FromHexString("8b7c2408488b7424108b542418448b54241c49c7c000000000b8190100000f05"), 0x50),
        (Convert.FromHexString("4989f24889fa4889ce4889df0f05"), 0x70),
        (Convert.FromHexString("4889e7be00000000b8230000000f05"), SleepEntry),
    ];

    /// <summary>Finds the functions in the code of a program in Go.</summary>
    /// <returns>Their places from the beginning of the code, and what replaces each.</returns>
    public static List<(int At, byte[] Replacement)> Find(ReadOnlySpan<byte> code)
    {
        var found = new List<(int, byte[])>();
        foreach (var (instructions, entry) in Functions)
        {
            // mov r11, entry; call r11
            byte[] call = [0x49, 0xbb, .. BitConverter.GetBytes(Address + entry), 0x41, 0xff, 0xd3];
            if (code.IndexOf(instructions) is var at and >= 0)
                found.Add((at, [.. call, .. Enumerable.Repeat(NoOperation, instructions.Length - call.Length)]));
        }

        return found;
    }

    /// <summary>Replaces the functions in a program.</summary>
    /// <param name="program">Its thread.</param>
    /// <param name="code">The address of its code.</param>
    /// <param name="found">What <see cref="Find"/> has found there.</param>
    public static void Add(Tracee program, ulong code, IReadOnlyList<(int At, byte[] Replacement)> found)
    {
        if (found.Count == 0) return;
        var page = program.Inject(
            SystemCall.mmap, (long)Address, Code.Length, Mapping.ReadExecute, Mapping.PrivateFixedAnonymous, -1, 0);
        if (page != (long)Address) return;
        program.WriteCode(Address, Code);
        foreach (var (at, replacement) in found) program.WriteCode(code + (ulong)at, replacement);
    }

    /// <summary>Tells a thread what it needs for its turn.</summary>
    public static void BeforeTurn(ProgramThread thread)
    {
        var process = thread.Process;
        var isQuiet = process.Files[process.PolledList] is ReadinessList { Readiness: Readiness.Nothing };
        var used = thread.Int(0);
        var isEmpty = process.Files[used] is InternetStream { IsNonblocking: true, HasNothingToRead: true };

        // A loop has no next stop. If it is held with a lock again before the waiter runs, that never gets the lock.
        var woken = thread.Spin is null ? 0 : NoRoom;
        process.ClockPage!.Shortcuts = new ShortcutNotes(
            woken, isQuiet ? process.PolledList : NoDescriptor, isEmpty ? used : NoDescriptor);
    }

    /// <summary>Gets whether a thread has made its present call in one of the functions.</summary>
    public static bool IsInShortcut(ProgramThread thread) =>
        thread.Tracee.Registers.Next - Address < (ulong)Code.Length;

    /// <summary>Gets whether that call is a sleep of the runtime itself.</summary>
    public static bool IsRuntimesSleep(ProgramThread thread) =>
        IsInShortcut(thread) && thread.Tracee.Registers.Next > Address + SleepEntry;

    /// <summary>Does what a thread has noted in its turn.</summary>
    public static void Settle(ProgramThread thread)
    {
        ref var notes = ref thread.Process.ClockPage!.Shortcuts;
        if (notes.Woken is 0 or NoRoom) return;
        thread.Machine.Futexes.Wake(new FutexKey(thread.Process.Memory, notes.Woken), count: 1);
        notes = notes with { Woken = 0 };
    }
}

/// <summary>The part of a program's <see cref="ClockPage"/> for <see cref="GoShortcuts"/>.</summary>
/// <param name="Woken">The address of a futex at which the running thread has woken another; 0 for none.</param>
/// <param name="QuietList">The descriptor of a readiness list in which nothing is ready.</param>
/// <param name="EmptySocket">The descriptor of a socket whose reads fail with <c>EAGAIN</c>.</param>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct ShortcutNotes(ulong Woken, long QuietList, long EmptySocket);
