using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>What differs in a sandbox whose programs run on the real kernel, beside those of other hosts.</summary>
/// <param name="Filter">Selects the system calls at which they stop.</param>
/// <param name="Stray">Takes the stops of other threads for which the sandbox has waited.</param>
internal sealed record LiveSandbox(byte[] Filter, Action<int, WaitStatus> Stray)
{
    /// <summary>Gets the block device that keeps their changes, and its file system; null for memory.</summary>
    public (string Path, string Type)? Device { get; init; }

    /// <summary>Gets how many containers the host has had before. Each has its own changes on the device.</summary>
    public int Generation { get; init; }

    /// <summary>Gets whether they may make namespaces, mounts and loop devices, as far as their user may.</summary>
    public bool KeepsRights { get; init; }
}
