using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Disks;

/// <summary>The files of a host that the real kernel keeps, as faults strike them.</summary>
internal interface IRealFiles
{
    /// <summary>Takes back what was not synced. The host's programs have ended.</summary>
    void LosePower(PowerLossFault fault, FaultEffect effect);

    /// <summary>Damages a file that the host's programs have written.</summary>
    void Damage(DiskCorruptionFault fault, FaultEffect effect);

    /// <summary>Replaces the disk. The host's programs have ended.</summary>
    void Lose(DiskLossFault fault, FaultEffect effect);
}

/// <summary>Something that a program has just done to its disk, for faults that wait for it.</summary>
/// <param name="File">The file or folder; null for all.</param>
/// <param name="IsSync">Whether a sync has begun; otherwise something has changed.</param>
internal sealed record DiskStep(CachedFile? File, bool IsSync);
