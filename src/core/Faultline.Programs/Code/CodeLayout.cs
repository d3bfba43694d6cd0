using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Code;

/// <summary>Says at which places the file of a program or library (ELF) has its code and its functions.</summary>
/// <remarks>Functions come from the table for unwinding the stack, which even files without symbols have.</remarks>
internal sealed class CodeLayout
{
    /// <summary>The beginning of the table as every linker writes it: its version, and that its numbers have four bytes.</summary>
    private const int UsualTable = 0x3b031b01;

    private const int MaxSymbols = 4_000_000, MaxSection = 1 << 30;

    private readonly SafeFileHandle _file;
    private readonly Segment[] _segments = [];
    private readonly Section[] _sections = [];

    /// <summary>Reads the headers of a file. Of other formats it knows nothing.</summary>
    /// <param name="file">The file, which must stay open.</param>
    public CodeLayout(SafeFileHandle file)
    {
        _file = file;
        var head = Read<byte>(0, 4096).AsSpan();
        IsDotNet = head.StartsWith("MZ"u8);
        if (!head.StartsWith("\u007fELF\u0002"u8)) return;

        // Go's linker puts a note of its own (kind 4, owner "Go") at the beginning of a program.
        IsGo = head.IndexOf("\u0004\0\0\0Go\0\0"u8) >= 0;
        _segments = Read<Segment>(BitConverter.ToInt64(head[32..]), BitConverter.ToUInt16(head[56..]));
        _sections = Read<Section>(BitConverter.ToInt64(head[40..]), BitConverter.ToUInt16(head[60..]));
    }

    /// <summary>Gets whether this is an assembly of .NET that was compiled ahead of time.</summary>
    public bool IsDotNet { get; }

    /// <summary>Gets whether this is a program in Go, whose own functions are not in the table.</summary>
    public bool IsGo { get; }

    /// <summary>Reads a file of a host, if it can be read. Programs learn nothing of that.</summary>
    /// <param name="host">The host.</param>
    /// <param name="path">The file, as the kernel names it to the tracer.</param>
    /// <param name="read">Gets the file and its state.</param>
    public static void Use(ProgramHost host, string path, Action<CodeLayout, FileState> read) =>
        host.RealFiles.Watcher.Hide(() =>
        {
            using var file = host.Sandbox.Files.Open(host.Sandbox.Files.PathOf(path), O_RDONLY | O_NONBLOCK);
            if (file is not null && SandboxFiles.StateOf(file) is { IsFile: true } state) read(new(file), state);
        });

    /// <summary>Gets whether there can be code at a place. Some linkers put constants into the same part of memory.</summary>
    public bool MayBeCode(long place) => _sections.Length == 0
        || Array.Exists(_sections, section =>
            (section.Flags & SHF_EXECINSTR) != 0 && (ulong)(place - section.Place) < section.Size);

    /// <summary>Finds the beginning of the function at a place; null if the file does not say.</summary>
    public long? FunctionAt(long place) => DescriptionAt(place)?.Start;

    /// <summary>Gets the address of a place, as symbols and <c>addr2line</c> have it.</summary>
    public long AddressOf(long place) => place - SegmentAt(place).Place + SegmentAt(place).Address;

    /// <summary>Finds the name of the function at a place; null if the file has no symbol for it.</summary>
    public string? NameAt(long place)
    {
        const int maxName = 300;
        var address = AddressOf(place);
        foreach (var table in _sections.Where(static section => section.Kind is SHT_SYMTAB or SHT_DYNSYM))
        {
            var found = Array.Find(
                SymbolsOf(table), one => (one.Kind & 0xf) == STT_FUNC && (ulong)(address - one.Address) < one.Size);
            if (found.Size == 0 || table.Link >= _sections.Length) continue;
            return Encoding.UTF8.GetString(Read<byte>(_sections[table.Link].Place + found.Name, maxName))
                .Split('\0')[0];
        }

        return null;
    }

    /// <summary>Gets the place of an instruction by its address; null if the file has no code there.</summary>
    public long? PlaceOfCode(long address) => Array.Find(_sections, section =>
        (section.Flags & SHF_EXECINSTR) != 0 && (ulong)(address - section.Address) < section.Size) is { Size: > 0 } code
        ? address - code.Address + code.Place
        : null;

    /// <summary>Gets the symbols of all functions, with their addresses and lengths.</summary>
    public IEnumerable<(long Address, string Symbol, long Length)> Functions()
    {
        foreach (var table in _sections.Where(one =>
            one.Kind is SHT_SYMTAB or SHT_DYNSYM && one.Link < _sections.Length))
        {
            var names = ContentOf(_sections[table.Link]);
            foreach (var symbol in SymbolsOf(table))
                if ((symbol.Kind & 0xf) == STT_FUNC && symbol.Section != 0)
                    yield return (symbol.Address, TextAt(names, symbol.Name), (long)symbol.Size);
        }
    }

    /// <summary>Gets the address of a function or a variable that the file exports; null if it does not.</summary>
    public long? Export(string name)
    {
        foreach (var table in _sections.Where(one => one.Kind == SHT_DYNSYM && one.Link < _sections.Length))
        {
            var names = ContentOf(_sections[table.Link]);
            foreach (var symbol in SymbolsOf(table))
                if (symbol.Section != 0 && TextAt(names, symbol.Name) == name)
                    return symbol.Address;
        }

        return null;
    }

    /// <summary>Gets the sections that a program has in its memory. Their content is read on demand.</summary>
    public IEnumerable<(long Address, bool IsCode, bool IsRelocations, Func<byte[]> Content)> Sections()
    {
        const int withoutContent = 8, relocations = 4;
        return _sections.Where(static one => one is { Address: not 0, Kind: not withoutContent }).Select(one =>
            (one.Address, (one.Flags & SHF_EXECINSTR) != 0, one.Kind == relocations,
                (Func<byte[]>)(() => ContentOf(one))));
    }

    /// <summary>Gets the text up to the next zero byte; empty if the place is outside.</summary>
    public static string TextAt(ReadOnlySpan<byte> bytes, long place)
    {
        const int longest = 4096;
        if ((ulong)place >= (ulong)bytes.Length) return "";
        bytes = bytes.Slice((int)place, (int)Math.Min(longest, bytes.Length - place));
        return bytes.IndexOf((byte)0) is var end and >= 0 ? Encoding.UTF8.GetString(bytes[..end]) : "";
    }

    /// <summary>Finds the places of a function and of the rules for its stack; null if the file has none.</summary>
    public (long Start, long Description)? DescriptionAt(long place)
    {
        var code = SegmentAt(place);
        var table = Array.Find(_segments, static segment => segment.Kind == PT_GNU_EH_FRAME);
        if (code.Size == 0 || table.Size == 0 || Read<int>(table.Place, 3) is not [UsualTable, _, var count]) return null;

        // Each entry has the addresses of a function and of its description, from the beginning of the table.
        var wanted = place - code.Place + code.Address - table.Address;
        int[]? found = null;
        for (long low = 0, high = count; low < high;)
        {
            var middle = (low + high) / 2;
            var entry = Read<int>(table.Place + 12 + (8 * middle), 2);
            if (entry[0] <= wanted) (found, low) = (entry, middle + 1);
            else high = middle;
        }

        if (found is not [var start, var description]) return null;
        var range = Read<int>(table.Place + description + 8, 2);
        return description + 8 + range[0] == start && wanted - start < range[1]
            ? (place - (wanted - start), table.Place + description)
            : null;
    }

    /// <summary>Reads values; zeros where the file has none.</summary>
    public T[] Read<T>(long place, int count)
        where T : unmanaged
    {
        var values = new T[count];
        if (place >= 0 && place < RandomAccess.GetLength(_file)) RandomAccess.Read(_file, MemoryMarshal.AsBytes(values.AsSpan()), place);
        return values;
    }

    private Symbol[] SymbolsOf(Section table) =>
        Read<Symbol>(table.Place, (int)Math.Min(MaxSymbols, SizeOf(table) / Symbol.Bytes));

    private byte[] ContentOf(Section section) => Read<byte>(section.Place, SizeOf(section));

    private int SizeOf(Section section) =>
        (int)Math.Min(section.Size, (ulong)Math.Min(MaxSection, RandomAccess.GetLength(_file)));

    private Segment SegmentAt(long place) =>
        Array.Find(_segments, segment => segment.Kind == PT_LOAD && (ulong)(place - segment.Place) < segment.Size);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Symbol(uint Name, byte Kind, byte Other, short Section, long Address, ulong Size)
    {
        public const int Bytes = 24;
    }

    [StructLayout(LayoutKind.Sequential, Size = 56)]
    private readonly record struct Segment(int Kind, int Rights, long Place, long Address, long PhysicalAddress, ulong Size);

    [StructLayout(LayoutKind.Sequential, Size = 64)]
    private readonly record struct Section(
        int Name, int Kind, long Flags, long Address, long Place, ulong Size, uint Link);
}
