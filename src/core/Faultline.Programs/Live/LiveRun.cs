namespace Faultline.Programs.Live;

/// <summary>Lets the programs of a cluster run on the real kernel, in real time. Such a run never repeats.</summary>
/// <param name="number">The number of earlier runs of the same faults. It chooses what a power loss leaves.</param>
internal sealed class LiveRun(int number)
{
    public int Number => number;

    /// <summary>Gets or sets the most states that a disk could have had after a power loss; 0 without any.</summary>
    public int DiskStates { get; set; }
}
