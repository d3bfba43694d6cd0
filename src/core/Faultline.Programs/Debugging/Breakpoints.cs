using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Debugging;

/// <summary>The instructions of a process that gdb has replaced by a trap.</summary>
internal sealed class Breakpoints
{
    private readonly SortedSet<ulong> _set = [];

    /// <summary>What each has replaced, also after its removal: a child may have been created in between.</summary>
    private readonly Dictionary<ulong, byte[]> _replaced = [];

    /// <returns>Whether there is such memory.</returns>
    public bool Add(Tracee process, ulong address)
    {
        if (_set.Contains(address)) return true;
        var code = new byte[DebugRegisters.Own.Trap.Length];
        if (process.Read(address, code) < code.Length) return false;
        process.WriteCode(address, DebugRegisters.Own.Trap);
        _replaced[address] = code;
        return _set.Add(address);
    }

    public void Remove(Tracee process, ulong address)
    {
        if (_set.Remove(address)) process.WriteCode(address, _replaced[address]);
    }

    /// <summary>Takes all out of the memory of a process, or puts them back.</summary>
    public void Write(Tracee process, bool areSet)
    {
        foreach (var address in _set) process.WriteCode(address, areSet ? DebugRegisters.Own.Trap : _replaced[address]);
    }

    /// <summary>Takes a thread that a trap has stopped back to its instruction.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="isWatched">Whether gdb watches its process. In any other, the breakpoint is removed.</param>
    /// <returns>Whether the trap was one of these.</returns>
    public bool TryTake(ProgramThread thread, bool isWatched)
    {
        var (tracee, trap) = (thread.Tracee, DebugRegisters.Own.Trap);
        tracee.ReadRegisters();
        var (address, code) = (tracee.Registers.Next - DebugRegisters.Own.AfterTrap, new byte[trap.Length]);
        tracee.Read(address, code);
        if (!_replaced.TryGetValue(address, out var replaced) || !code.SequenceEqual(trap)) return false;
        if (!isWatched) tracee.WriteCode(address, replaced);
        tracee.Registers.Next = address;
        tracee.WriteRegisters();
        return true;
    }
}
