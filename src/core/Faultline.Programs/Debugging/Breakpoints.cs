using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Debugging;

/// <summary>The instructions of a process that gdb or a fault has replaced by a trap.</summary>
internal sealed class Breakpoints
{
    private readonly SortedSet<ulong> _set = [];

    /// <summary>What each has replaced, also after its removal: a child may have been created in between.</summary>
    private readonly Dictionary<ulong, byte[]> _replaced = [];

    /// <summary>Gets whether an instruction is a trap.</summary>
    public static bool IsAt(Tracee process, ulong address)
    {
        Span<byte> code = stackalloc byte[DebugRegisters.Own.Trap.Length];
        return process.Read(address, code) == code.Length && code.SequenceEqual(DebugRegisters.Own.Trap);
    }

    /// <returns>Whether there is such memory.</returns>
    public bool Add(Tracee process, ulong address) =>
        _set.Contains(address) || (Plant(process, address) && _set.Add(address));

    /// <summary>Writes a trap that stays until a thread comes to it, in this process and in its children.</summary>
    /// <returns>Whether there is such memory.</returns>
    public bool Plant(Tracee process, ulong address)
    {
        var code = new byte[DebugRegisters.Own.Trap.Length];
        if (process.Read(address, code) < code.Length) return false;
        if (code.AsSpan().SequenceEqual(DebugRegisters.Own.Trap)) return true;
        process.WriteCode(address, DebugRegisters.Own.Trap);
        _replaced[address] = code;
        return true;
    }

    /// <summary>Plants many traps at once.</summary>
    /// <param name="process">The process.</param>
    /// <param name="addresses">Instructions in one region of its memory, from the lowest on.</param>
    public void PlantAll(Tracee process, IReadOnlyList<ulong> addresses)
    {
        if (addresses is not [var first, ..]) return;
        var trap = DebugRegisters.Own.Trap;
        var code = new byte[(int)(addresses[^1] - first) + trap.Length];
        if (process.Read(first, code) < code.Length) return;
        foreach (var address in addresses)
        {
            var instruction = code.AsSpan((int)(address - first), trap.Length);
            if (!instruction.SequenceEqual(trap)) _replaced[address] = instruction.ToArray();
            trap.CopyTo(instruction);
        }

        process.WriteCode(first, code);
    }

    public void Remove(Tracee process, ulong address)
    {
        if (_set.Remove(address)) process.WriteCode(address, ReplacedAt(address));
    }

    /// <summary>Takes all out of the memory of a process, or puts them back.</summary>
    public void Write(Tracee process, bool areSet)
    {
        foreach (var address in _set)
            process.WriteCode(address, areSet ? DebugRegisters.Own.Trap : ReplacedAt(address));
    }

    /// <summary>Takes a thread that a trap has stopped back to its instruction.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="isWatched">Whether the breakpoint stays in its process.</param>
    /// <returns>Whether the trap was one of these.</returns>
    public bool TryTake(ProgramThread thread, bool isWatched)
    {
        var tracee = thread.Tracee;
        tracee.ReadRegisters();
        var address = tracee.Registers.Next - DebugRegisters.Own.AfterTrap;
        if (!_replaced.TryGetValue(address, out var replaced) || !IsAt(tracee, address)) return false;
        if (!isWatched) tracee.WriteCode(address, replaced);
        tracee.Registers.Next = address;
        tracee.WriteRegisters();
        return true;
    }

    /// <summary>Where somebody else had a trap already, it stays.</summary>
    private byte[] ReplacedAt(ulong address) => _replaced.GetValueOrDefault(address) ?? DebugRegisters.Own.Trap;
}
