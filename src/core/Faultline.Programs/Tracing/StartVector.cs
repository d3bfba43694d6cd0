namespace Faultline.Programs.Tracing;

/// <summary>What the kernel puts on the stack of a new program.</summary>
/// <param name="Arguments">The addresses of its arguments.</param>
/// <param name="Variables">The addresses of its variables.</param>
/// <param name="Entries">What else the kernel tells it (<c>getauxval(3)</c>).</param>
/// <param name="End">The address behind the zeros that end all this.</param>
internal sealed record StartVector(List<ulong> Arguments, List<ulong> Variables, OrderedDictionary<ulong, ulong> Entries, ulong End)
{
    /// <summary>Gets an entry; 0 if there is none.</summary>
    public ulong this[ulong kind] => Entries.GetValueOrDefault(kind);

    /// <summary>Reads it, and the registers, from a program that has just begun.</summary>
    public static StartVector Read(Tracee program)
    {
        program.ReadRegisters();
        var at = program.Registers.Stack;
        var (arguments, variables, entries) = (ReadList(), ReadList(), new OrderedDictionary<ulong, ulong>());
        while (Next() is var kind and not 0) entries[kind] = Next();
        return new StartVector(arguments, variables, entries, at + (2 * sizeof(ulong)));

        ulong Next() => program.Read<ulong>(at += sizeof(ulong));

        List<ulong> ReadList()
        {
            var list = new List<ulong>();
            while (Next() is var address and not 0) list.Add(address);
            return list;
        }
    }

    /// <summary>Gets it as it lies in memory.</summary>
    public ulong[] ToWords() => [(ulong)Arguments.Count, .. Arguments, 0, .. Variables, 0, .. EntryWords()];

    /// <summary>Gets the entries as <c>/proc/PID/auxv</c> has them.</summary>
    public byte[] EntryBytes() => [.. EntryWords().SelectMany(BitConverter.GetBytes)];

    private ulong[] EntryWords() => [.. Entries.SelectMany(static entry => (ulong[])[entry.Key, entry.Value]), 0, 0];
}
