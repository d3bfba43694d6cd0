using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Resources;

/// <summary>The memory of a host at one moment, as it counts for a stated limit.</summary>
/// <remarks>
/// These are the private pages without a file that its programs have written. Linux charges each of them too, and
/// cannot take it back. Without huge pages, they follow from what the programs have executed, and not from the machine.
/// A page that processes have in common since a <c>fork</c> counts once.
/// </remarks>
internal sealed class ChargedMemory
{
    private readonly List<(ProgramProcess Process, long Size, long Share)> _processes = [];

    /// <summary>Counts the pages, which takes about a millisecond for each 100 MB.</summary>
    public ChargedMemory(ProgramHost host)
    {
        foreach (var process in ProcessFamily.Of(host).DistinctBy(static one => one.Memory))
        {
            var regions = process.Ask(static thread => RegionUse.Of(thread).Where(Counts).ToList()) ?? [];
            _processes.Add((process, regions.Sum(static one => one.Size), regions.Sum(static one => one.Share)));
        }
    }

    /// <summary>Gets the number of bytes.</summary>
    public long Total => _processes.Sum(static one => one.Share);

    /// <summary>Gets the process with the most pages; of equal ones, the oldest.</summary>
    public ProgramProcess Largest => _processes.MaxBy(static one => one.Size).Process;

    /// <summary>Gets the processes that have pages in common with others, the oldest first.</summary>
    public List<ProgramProcess> Sharers =>
        [.. _processes.Where(static one => one.Share != one.Size).Select(static one => one.Process)];

    /// <summary>Gets whether the pages of a region count.</summary>
    /// <remarks>
    /// Maps of files have the tracer's breakpoints. The use of the first stack depends on the sandbox and on the CPU.
    /// </remarks>
    public static bool Counts(RegionUse use) => use.Region is { IsShared: false, IsKernels: false, Number: 0 }
        && !use.Flags.Contains(" gd", StringComparison.Ordinal) && !IsSimulators(use.Region.Memory.Address);

    private static bool IsSimulators(ulong address) => address == ClockPage.CodeAddress
        || address is KernelQuestions.BufferAddress or AddressSpace.Paths or AddressSpace.KernelFunctions;
}
