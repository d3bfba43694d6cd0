using Faultline.Programs.Code;
using Faultline.Programs.Debugging;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Points;

/// <summary>The files with code in the memory of a process, and what has been planted there.</summary>
/// <param name="Began">When its program began. A child has the time of its parent.</param>
internal sealed record CodeImage(long Began)
{
    /// <summary>Gets or sets the code; empty until somebody needs it.</summary>
    public MappedCode[] Code { get; set; } = [];

    /// <summary>Gets or sets whether code may have come since that was read.</summary>
    public bool IsOutdated { get; set; } = true;

    /// <summary>
    /// Gets or sets the faults whose functions have their breakpoints; null if that has to be checked.
    /// </summary>
    public MomentWatch[]? PlantedFor { get; set; }

    /// <summary>Gets or sets whether all functions of the program have got one.</summary>
    public bool IsSurveyed { get; set; }

    /// <summary>Gets or sets whether the blocks of the program that no run has reached have got one.</summary>
    public bool IsCovered { get; set; }

    /// <summary>Gets or sets where its threads may be held; null if they never were.</summary>
    public HoldState? Holds { get; set; }

    /// <inheritdoc cref="TrapHandler"/>
    public TrapHandler Handler { get; set; }

    /// <summary>Reads which code there is.</summary>
    public void Refresh(ProgramThread thread)
    {
        if (!IsOutdated) return;
        var regions = MemoryRegion.Of(thread.Tracee)
            .Where(static region => region is { IsCode: true, IsShared: false, Path: ['/', ..] });
        Code =
        [
            .. regions.Select(region => Array.Find(Code, known => known.Region.IsSameAs(region))
                ?? new MappedCode(region, FunctionTable.Of(thread.Process.Host, region.Path))),
        ];
        IsOutdated = false;
    }

    /// <summary>Gets the code of the program itself, without its libraries.</summary>
    public IEnumerable<MappedCode> OfProgram(ProgramThread thread)
    {
        Refresh(thread);
        var program = Sandboxes.SandboxFiles.LinkTarget(thread.Tracee.ProcessFile("exe"));
        return Code.Where(code => code.Region.Path == program);
    }
}

/// <summary>A part of a file in memory. A process and its children share it.</summary>
/// <param name="Region">Where it is.</param>
/// <param name="Functions">The functions of the whole file.</param>
internal sealed record MappedCode(MemoryRegion Region, FunctionTable Functions)
{
    public Breakpoints Breakpoints { get; } = new();

    /// <summary>Gets or sets what counts its blocks; null if nothing does.</summary>
    public CoveredProgram? Covered { get; set; }

    /// <summary>Gets the place in the file of an address.</summary>
    public long PlaceOf(ulong address) => (long)(address - Region.Memory.Address + Region.Offset);

    /// <summary>Gets the addresses of those places of the file that are in this part.</summary>
    public IEnumerable<ulong> AddressesOf(IEnumerable<long> places) =>
        places.Select(place => (ulong)place - Region.Offset + Region.Memory.Address).Where(Region.Contains);

    /// <summary>Plants breakpoints at those places of the file that are in this part.</summary>
    public void Plant(Tracee process, IEnumerable<long> places)
    {
        foreach (var address in AddressesOf(places)) Breakpoints.Plant(process, address);
    }
}
