using System.Reflection;
using System.Runtime.InteropServices;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace Faultline.Testing.Interposition;

/// <summary>Replaces functions of the runtime's own native libraries in this process: as an interposed library does, without one.</summary>
/// <remarks>Only on Linux on x64 and Arm64, and only in the processes that the launcher starts and throws away.</remarks>
internal static unsafe partial class NativeFunction
{
    private const int Read = 1;
    private const int Write = 2;
    private const int Execute = 4;
    private const int PrivateAnonymous = 0x22;
    private const int KeptBytes = 1 << 16;

    /// <summary>The step in bytes with which free memory is searched for near a function.</summary>
    private const int Step = 1 << 20;

    private static readonly List<Block> Blocks = [];

    /// <summary>The variable that disables interposition in a process, as on other systems.</summary>
    public const string PortableVariable = "FAULTLINE_PORTABLE";

    /// <summary>Whether this machine is one of those for which it works.</summary>
    public static bool IsPossible { get; } = OperatingSystem.IsLinux() && NativeCode.Own is not null
        && Environment.GetEnvironmentVariable(PortableVariable) != "1";

    /// <summary>Finds an exported function.</summary>
    /// <param name="library">The function's library.</param>
    /// <param name="function">Its name.</param>
    /// <param name="user">An assembly that uses the library; null for the framework's core.</param>
    /// <returns>Its address; 0 if there is none.</returns>
    public static nint Find(string library, string function, Assembly? user = null) =>
        NativeLibrary.TryLoad(library, user ?? typeof(object).Assembly, null, out var handle)
        && NativeLibrary.TryGetExport(handle, function, out var address) ? address : 0;

    /// <summary>Finds one of the runtime's calls of the operating system; 0 if there is none.</summary>
    public static nint OfSystem(string call) => Find("libSystem.Native", $"SystemNative_{call}");

    /// <summary>Puts machine code in the place of the function at an address.</summary>
    /// <returns>Whether there is a function and any code, and the system allows it.</returns>
    public static bool TryReplace(nint function, ReadOnlySpan<byte> code) =>
        function != 0 && !code.IsEmpty && Keep(code, function) is var place and not 0
        && TryWrite(function, NativeCode.Own!.Jump(function, place));

    private static bool TryWrite(nint address, ReadOnlySpan<byte> code)
    {
        var page = Environment.SystemPageSize;
        var first = address / page * page;
        var length = (nuint)(address + code.Length - first);
        if (Protect(first, length, Read | Write | Execute) != 0) return false;
        code.CopyTo(new Span<byte>((void*)address, code.Length));
        Synchronize(address, code.Length);
        return Protect(first, length, Read | Execute) == 0;
    }

    /// <summary>Stores machine code where it can be executed, permanently.</summary>
    /// <returns>The address; 0 if the system does not allow it.</returns>
    private static nint Keep(ReadOnlySpan<byte> code, nint near)
    {
        var (length, reach) = (code.Length, NativeCode.Own!.Reach - KeptBytes);
        var block = Blocks.Find(block => block.End - block.Next >= length && Math.Abs(block.Next - near) < reach);
        if (block is null)
        {
            // The system takes an address for a wish.
            var place = Map(0, KeptBytes, Read | Write | Execute, PrivateAnonymous, -1, 0);
            for (var distance = Step; Math.Abs(place - near) >= reach && distance < reach; distance += Step)
            {
                _ = Unmap(place, KeptBytes);
                place = Map((near - distance) / Step * Step, KeptBytes, Read | Write | Execute, PrivateAnonymous, -1, 0);
            }

            if (place == -1 || Math.Abs(place - near) >= reach) return 0;
            Blocks.Add(block = new Block { Next = place, End = place + KeptBytes });
        }

        var kept = block.Next;
        code.CopyTo(new Span<byte>((void*)kept, code.Length));
        Synchronize(kept, length);
        block.Next += (length + 15) / 16 * 16;
        return kept;
    }

    /// <summary>Clears the instruction cache, which some processors do not update on writes.</summary>
    private static void Synchronize(nint begin, int length)
    {
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64) ClearCache(begin, begin + length);
    }

    /// <summary>Allocates a number that native code can read, at a permanent address.</summary>
    public static long* Cell() => (long*)NativeMemory.AllocZeroed(sizeof(long));

    [LibraryImport("libc", EntryPoint = "mprotect")]
    private static partial int Protect(nint address, nuint length, int protection);

    [LibraryImport("libc", EntryPoint = "mmap")]
    private static partial nint Map(nint address, nuint length, int protection, int flags, int descriptor, nint offset);

    [LibraryImport("libc", EntryPoint = "munmap")]
    private static partial int Unmap(nint address, nuint length);

    [LibraryImport("libgcc_s.so.1", EntryPoint = "__clear_cache")]
    private static partial void ClearCache(nint begin, nint end);

    /// <summary>Memory for machine code.</summary>
    private sealed class Block
    {
        public nint Next { get; set; }

        public nint End { get; init; }
    }
}
