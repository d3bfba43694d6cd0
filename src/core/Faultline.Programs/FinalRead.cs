namespace Faultline.Programs;

/// <summary>A command that reads the data when the clients have been ended, as often as a verdict needs it.</summary>
/// <param name="Client">The client on which it runs.</param>
/// <param name="Command">The command. It must end by itself.</param>
public sealed record FinalRead(NodeId Client, ProgramOptions Command)
{
    /// <summary>
    /// Gets the function that takes the time, and gives the pause before the next run of the command, or null if there
    /// is none. Default: it never runs.
    /// </summary>
    public Func<TimeSpan, TimeSpan?> NextPause { get; init; } = static _ => null;
}
