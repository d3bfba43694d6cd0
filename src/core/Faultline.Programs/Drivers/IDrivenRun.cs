using Faultline.Programs.Supervision;

namespace Faultline.Programs.Drivers;

/// <summary>What an <see cref="IRunDriver"/> needs of its run.</summary>
/// <remarks>The methods run the programs. They do nothing if the run has failed, or has never started.</remarks>
internal interface IDrivenRun
{
    /// <summary>Gets the description of the run. It changes when a snapshot continues with other faults.</summary>
    ProgramCluster Cluster { get; }

    ClusterClients Clients { get; }

    /// <summary>Gets the time by which a slow start has postponed the faults and the limit.</summary>
    TimeSpan Delay { get; }

    /// <summary>Ends the faults, and gives the nodes their time to recover.</summary>
    /// <returns>The time from which clients can expect to be served.</returns>
    TimeSpan AwaitNodes(TimeSpan healed);

    /// <summary>Continues while it is open whether the clients are served again.</summary>
    ProgramEnd AwaitClients(ProgramEnd end, TimeSpan healed, TimeSpan recovered);

    /// <summary>Ends the clients, and runs the final read and the last command, if the cluster asks for that.</summary>
    ProgramEnd Conclude(ProgramEnd end);

    /// <summary>Continues until a condition holds, for at most some time.</summary>
    void RunFor(TimeSpan time, Func<bool> isDone);
}
