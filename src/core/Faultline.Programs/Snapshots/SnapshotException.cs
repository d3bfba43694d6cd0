using Faultline.Programs.Machines;

namespace Faultline.Programs.Snapshots;

/// <summary>A run cannot be saved, or a snapshot cannot go on. The run is unharmed, and can start from nothing.</summary>
/// <param name="message">Names the program and the reason.</param>
/// <param name="cause">What has failed; null for nothing.</param>
public sealed class SnapshotException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Gets whether a little later the run can probably be saved.</summary>
    public bool IsPassing { get; private init; }

    /// <summary>A process has or does something that no snapshot can hold.</summary>
    internal static SnapshotException Of(ProgramProcess process, string what, bool isPassing = false) =>
        new($"{process.Name} on {process.Host.Name} {what}") { IsPassing = isPassing };
}
