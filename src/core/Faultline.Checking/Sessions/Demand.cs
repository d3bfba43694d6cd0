using Faultline.Checking.Graphs;

namespace Faultline.Checking.Sessions;

/// <summary>The reason why one version of a key must be older than another.</summary>
internal enum DemandKind : byte
{
    /// <summary>A process wrote the first version and then the second.</summary>
    WroteBefore,

    /// <summary>A process wrote the first version and then read the second.</summary>
    OwnWrite,

    /// <summary>A process read the first version, in <see cref="Demand.Via"/>, and then the second.</summary>
    OwnRead,

    /// <summary>
    /// A process read, in <see cref="Demand.Via"/>, a write whose writer had written the first version. It then read the second.
    /// </summary>
    WriterWrote,

    /// <summary>
    /// A process read, in <see cref="Demand.Via"/>, a write whose writer had read the first version. It then read the second.
    /// </summary>
    WriterRead,

    /// <summary>A process read the first version and then wrote the second.</summary>
    WroteAfterRead,

    /// <summary>The first version is one of those that a process had read of the key up to a certain read.</summary>
    Gathered,
}

/// <summary>A requirement that one version of a key is older than another, or the same.</summary>
/// <param name="From">The older version: a write, or the newest of the versions read up to a certain read.</param>
/// <param name="To">The newer version; <see cref="Absent"/> if a read found no version, which is a contradiction.</param>
/// <param name="Kind">The reason.</param>
/// <param name="Read">The read that returned the newer version; -1 if there is none.</param>
/// <param name="Via">For some kinds: the read that proves the requirement.</param>
internal readonly record struct Demand(int From, int To, DemandKind Kind, int Read = -1, int Via = -1) : IEdge
{
    public const int Absent = -1;
}
