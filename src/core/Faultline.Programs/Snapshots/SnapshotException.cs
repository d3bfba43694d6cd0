using Faultline.Programs.Machines;

namespace Faultline.Programs.Snapshots;

/// <summary>A run cannot be saved, or cannot go on from a snapshot. It can still run from nothing.</summary>
/// <param name="message">Names the program and the reason.</param>
/// <param name="cause">What has failed; null for nothing.</param>
public sealed class SnapshotException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Gets whether a little later the run can probably be saved.</summary>
    public bool IsPassing { get; internal init; }

    /// <summary>Gets whether an error is the kernel's refusal, and no mistake of ours.</summary>
    internal static bool IsCause(Exception error) =>
        error is IOException or UnauthorizedAccessException or ProgramException { IsInternal: false };

    /// <summary>A process has or does something that no snapshot can hold.</summary>
    internal static SnapshotException Of(ProgramProcess process, string what, bool isPassing = false) =>
        new($"{process.Name} on {process.Host.Name} {what}") { IsPassing = isPassing };
}
