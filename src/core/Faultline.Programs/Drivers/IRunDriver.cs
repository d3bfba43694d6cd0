namespace Faultline.Programs.Drivers;

/// <summary>Puts a workload on a cluster, and says when the run has seen enough.</summary>
/// <remarks>A driver collects evidence, and gives no verdict. Snapshots copy it with the rest of the run.</remarks>
internal interface IRunDriver
{
    /// <summary>Gets whether the workload has failed in a way that ends the run.</summary>
    bool HasFailed { get; }

    /// <summary>Gets whether the workload has nothing left to do.</summary>
    bool IsOver { get; }

    /// <summary>Gets whether the run continues if a node fails after <see cref="Start"/>.</summary>
    bool OutlastsNodes => false;

    /// <summary>Does what must precede the first fault. The nodes are ready and set up.</summary>
    /// <param name="prepared">Is called when the faults may begin.</param>
    void Prepare(Action prepared);

    /// <summary>Starts the work that the faults are to disturb.</summary>
    /// <param name="busy">The periods in which clients should hardly pause; null for none.</param>
    void Start(BusyPeriods? busy);

    /// <summary>Observes the programs between two of their turns.</summary>
    void BetweenTurns()
    {
    }

    /// <summary>Leads the run from the end of the workload, or from its time limit, to its end.</summary>
    /// <param name="end">Why the run has stopped so far.</param>
    /// <param name="healed">The end of the last fault.</param>
    /// <returns>Why the run has ended.</returns>
    ProgramEnd Finish(ProgramEnd end, TimeSpan healed);

    /// <summary>Adds what the driver has observed to the result of the run.</summary>
    ProgramResult AddEvidence(ProgramResult result) => result;
}
