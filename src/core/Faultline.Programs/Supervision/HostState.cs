namespace Faultline.Programs.Supervision;

/// <summary>The state of a <see cref="Supervisor"/>.</summary>
/// <remarks>
/// <code>
/// Down --Boot--> Running; after an absence: Joining --the command join succeeds--> Running
/// Running --a program exits, and its restart policy applies or its disk has failed--> Restarting --1 s--> Running
/// Running --a program fails, or the last one exits--> Finished
/// Running --Stop--> Stopping --a program exits--> Stopped
/// Down, Joining, Restarting, Finished --Stop--> Stopped
/// any --Kill--> Down
/// </code>
/// </remarks>
internal enum HostState
{
    /// <summary>Its programs have not started yet, or a fault has ended them.</summary>
    Down,
    Joining,
    Running,
    Restarting,
    Finished,
    Stopping,
    Stopped,
}
