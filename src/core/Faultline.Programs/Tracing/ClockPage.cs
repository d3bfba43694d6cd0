using System.Runtime.InteropServices;
using Faultline.Programs.Code;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Tracing;

/// <summary>A page in each program with the virtual time. Programs read their clocks there, without stopping.</summary>
/// <remarks>
/// <para>
/// Most system calls of a busy server read a clock. The kernel gives each program functions for this (its "vDSO"); here they jump to
/// <c>ClockFunctions.c</c>, which reads the time in the page and advances it: loops that wait for a time must end.
/// </para>
/// <para>
/// The tracer has the same page, so it needs no system call to read or write it. So have all processes that the program forks: only one
/// of them runs at a time.
/// </para>
/// </remarks>
internal sealed unsafe class ClockPage : SafeHandle
{
    /// <summary>After so many readings in a turn, the next one stops.</summary>
    public const int MaxReadings = 1_000;

    private const int Size = 4096;
    private const int ProgramHeaderSize = 56;
    private const int SymbolSize = 24;

    /// <summary>The most symbols that the kernel's functions have.</summary>
    private const int MaxSymbols = 200;

    private ClockPage(nint memory)
        : base(-1, ownsHandle: true) => SetHandle(memory);

    /// <summary>Gets where programs have it.</summary>
    /// <remarks>
    /// Just below the code of a position-independent program. Sanitizers claim most other addresses for their shadow
    /// memory, and refuse to start if they find anything there.
    /// </remarks>
    public static ulong Address => Processor.Own is Arm64Processor ? 0xaaaa00000000UL : 0x550000000000UL;

    /// <summary>Gets the address behind the page, however large pages are on this machine.</summary>
    public static ulong CodeAddress => Address + 0x10000;

    /// <summary>Gets a part of the page that the tracer can use for a call, and that no memory limit counts.</summary>
    public static ulong Scratch => Address + (Size / 2);

    public override bool IsInvalid => handle == -1;

    /// <summary>Gets the content: written before a thread goes on, and read after it has stopped.</summary>
    public ref ClockReading Reading => ref *(ClockReading*)handle;

    /// <summary>Gets what follows it in the page.</summary>
    public ref ShortcutNotes Shortcuts => ref *(ShortcutNotes*)(handle + sizeof(ClockReading));

    /// <summary>Puts a page into a program that has just begun.</summary>
    /// <param name="program">Its thread.</param>
    /// <param name="emptyText">The address of a zero byte in the program.</param>
    /// <exception cref="ProgramException">There is no memory or no descriptor left for it.</exception>
    public static ClockPage AddTo(Tracee program, ulong emptyText)
    {
        var descriptor = program.Inject(SystemCall.memfd_create, (long)emptyText, MFD_ALLOW_SEALING);
        var page = In(program.DescriptorLink(descriptor));
        const int flags = MAP_SHARED | MAP_FIXED;
        if (program.Inject(SystemCall.mmap, (long)Address, Size, Mapping.ReadWrite, flags, descriptor, 0) < 0)
            throw new ProgramException("a program cannot get its clock: use a kernel with addresses of 48 bits");
        program.Inject(SystemCall.close, descriptor);
        return page;
    }

    /// <summary>Makes a file in memory a page, which a program has or will have at the <see cref="Address"/>.</summary>
    /// <param name="link">The kernel's link to the file.</param>
    /// <exception cref="ProgramException">There is no memory or no descriptor left for it.</exception>
    public static ClockPage In(string link)
    {
        const int keepsSize = F_SEAL_SEAL | F_SEAL_SHRINK | F_SEAL_GROW;
        using var file = SandboxFiles.OpenLink(link, O_RDWR)
            ?? throw new ProgramException("a program cannot get its clock: too many files are open");
        RandomAccess.SetLength(file, Size);

        // A program that could shorten the file would end the tracer with it.
        var isSealed = Libc.Call(SystemCall.fcntl, file.DangerousGetHandle(), F_ADD_SEALS, keepsSize) == 0;
        var own = (int)file.DangerousGetHandle();
        var memory = isSealed ? Libc.Map(0, Size, Mapping.ReadWrite, MAP_SHARED, own, 0) : -1;
        return memory != -1
            ? new ClockPage(memory)
            : throw new ProgramException("a program cannot get its clock: there is no memory left");
    }

    /// <summary>Lets the kernel's functions in a program read its page.</summary>
    /// <param name="program">Its thread.</param>
    /// <param name="library">The address of the kernel's functions in the program.</param>
    public static void Redirect(Tracee program, ulong library)
    {
        if (library == 0) return;
        program.Inject(
            SystemCall.mmap, (long)CodeAddress, Size, Mapping.ReadExecute, Mapping.PrivateFixedAnonymous, -1, 0);
        program.WriteCode(CodeAddress, Processor.Own.ClockFunctions);
        foreach (var (name, code) in Processor.Own.KernelFunctions(CodeAddress))
        {
            if (Find(program, library, name) is var function and not 0) program.WriteCode(function, code);
        }
    }

    protected override bool ReleaseHandle() => Libc.Unmap(handle, Size) == 0;

    /// <summary>Finds an exported function: the file is in the program's memory, with its table of symbols before their names.</summary>
    private static ulong Find(Tracee program, ulong library, string name)
    {
        var headers = library + program.Read<ulong>(library + 32);
        var count = program.Read<ushort>(library + 56);
        ulong dynamic = 0, start = 0;
        for (var i = 0; i < count; i++)
        {
            var header = headers + (ulong)(i * ProgramHeaderSize);
            var kind = program.Read<int>(header);
            if (kind == PT_DYNAMIC) dynamic = library + program.Read<ulong>(header + 8);
            if (kind == PT_LOAD) start = program.Read<ulong>(header + 16) - program.Read<ulong>(header + 8);
        }

        ulong symbols = 0, names = 0;
        for (var entry = dynamic; program.Read<long>(entry) is var tag and not 0; entry += 16)
        {
            var address = library + program.Read<ulong>(entry + 8) - start;
            if (tag == DT_SYMTAB) symbols = address;
            if (tag == DT_STRTAB) names = address;
        }

        for (var symbol = symbols; symbol < names && symbol < symbols + (MaxSymbols * SymbolSize); symbol += SymbolSize)
        {
            if (program.ReadText(names + program.Read<uint>(symbol), 64) == name)
                return library + program.Read<ulong>(symbol + 8) - start;
        }

        return 0;
    }
}

/// <summary>The content of the page, in nanoseconds.</summary>
/// <param name="Now">The virtual time since the run began. Each reading of a clock advances it.</param>
/// <param name="Readings">The number of readings since the thread went on.</param>
/// <param name="Epoch">The time since 1970 when the run began, as this machine's clock shows it.</param>
/// <param name="Boot">The time since the machine started when the run began.</param>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct ClockReading(long Now, long Readings, long Epoch, long Boot);
