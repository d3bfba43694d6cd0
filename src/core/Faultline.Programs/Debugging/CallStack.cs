using Faultline.Programs.Code;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using static System.FormattableString;

namespace Faultline.Programs.Debugging;

/// <summary>Walks the stack of a stopped thread. It only reads, so the run goes on as without it.</summary>
internal static class CallStack
{
    private const int MaxFrames = 40;

    /// <summary>Arm64 can keep a signature in the other bits of a return address.</summary>
    private const ulong AddressBits = (1UL << 48) - 1;

    /// <summary>Gets a line for each call, the innermost first: the function if it is known, and its file.</summary>
    public static List<string> Of(ProgramThread thread)
    {
        var (layout, now) = (DebugRegisters.Own, DebugRegisters.Read(thread.Tracee));
        var registers = Array.ConvertAll(layout.Dwarf, place => now[place]);
        var regions = MemoryRegion.Of(thread.Tracee).Where(static region => region.IsCode).ToList();
        var (lines, next, isAfterCall) = (new List<string>(), now.Next, false);
        while (lines.Count < MaxFrames && (next != 0 || lines.Count == 0))
        {
            // A call that never returns can be the last instruction of its function.
            var address = isAfterCall ? next - 1 : next;
            var region = regions.Find(one => one.Contains(address));
            if (region is null && lines.Count > 0) break;
            var (words, rules) = Describe(thread, region, address);
            lines.Add(words);
            next = (rules?.Unwind(registers, thread.Tracee) ?? ByFramePointer(registers, thread.Tracee)) & AddressBits;
            isAfterCall = rules?.IsOfSignal != true;
        }

        return lines;
    }

    private static (string Words, FrameRules? Rules) Describe(ProgramThread thread, MemoryRegion? code, ulong address)
    {
        var files = thread.Sandbox.Files;
        using var file = code is { Path: ['/', ..] }
            ? files.Open(files.PathOf(code.Path), O_RDONLY | O_NONBLOCK)
            : null;
        if (file is null) return (Invariant($"0x{address:x}"), null);
        var (layout, place) = (new CodeLayout(file), (long)(address - code!.Memory.Address + code.Offset));
        var where = Invariant($"{Path.GetFileName(code.Path)}+0x{layout.AddressOf(place):x}");
        return (layout.NameAt(place) is { } name ? $"{name} ({where})" : where, FrameRules.At(layout, place));
    }

    /// <summary>Go and generated code have no rules, but keep the caller's frame before the return address.</summary>
    private static ulong ByFramePointer(ulong[] registers, Tracee memory)
    {
        var (layout, frame) = (DebugRegisters.Own, registers[DebugRegisters.Own.Frame]);
        if (frame < registers[layout.Stack] || !memory.TryRead(frame, out (ulong Frame, ulong Next) caller)) return 0;
        (registers[layout.Frame], registers[layout.Stack]) = (caller.Frame, frame + (2 * sizeof(ulong)));
        return caller.Next;
    }
}
