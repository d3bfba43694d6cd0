using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Disks;

/// <summary>
/// The file system whose rules say what a power loss may take. Each promises less than the one before.
/// </summary>
[JsonConverter(typeof(DiskModelConverter))]
public enum DiskModel
{
    /// <summary>ext4 with <c>data=ordered</c> and delayed allocation, as Linux mounts it by default.</summary>
    Ext4,

    /// <summary>XFS: a rename saves no data, and a sync does not save later changes of other names.</summary>
    Xfs,

    /// <summary>
    /// All that the standard allows: only what was synced is safe, and names need a sync of their folder.
    /// </summary>
    Posix,
}

/// <summary>What a power loss keeps of the changes that were not synced, as far as the disk model allows.</summary>
[JsonConverter(typeof(SurvivorsConverter))]
public enum Survivors
{
    /// <summary>None of them.</summary>
    Nothing,

    /// <summary>All of them, as in a crash of the process.</summary>
    Everything,

    /// <summary>Names and lengths, but no data.</summary>
    Metadata,

    /// <summary>Data, but no change of a name.</summary>
    Data,

    /// <summary>The last write and the last change of a name, which have overtaken the others.</summary>
    Newest,

    /// <summary>All but some sectors of the last write.</summary>
    Torn,

    /// <summary>Any part, which the seed chooses.</summary>
    Random,

    /// <summary>Names, but neither data nor the lengths that writes have added. A new file comes back empty.</summary>
    Names,
}

/// <summary>Converts a disk model to and from text such as <c>ext4</c>.</summary>
public sealed class DiskModelConverter()
    : WordConverter<DiskModel>("a disk model", "ext4", "xfs", "posix");

/// <summary>Converts what a power loss keeps to and from text such as <c>torn</c>.</summary>
public sealed class SurvivorsConverter() : WordConverter<Survivors>(
    "what a power loss can keep", "nothing", "everything", "metadata", "data", "newest", "torn", "random", "names");
