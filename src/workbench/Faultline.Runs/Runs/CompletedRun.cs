using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;

namespace Faultline.Workbench.Runs;

/// <summary>A completed run.</summary>
/// <param name="Setup">The run's setup.</param>
/// <param name="Report">The report.</param>
/// <param name="Fingerprints">One fingerprint per event, if they were kept.</param>
/// <param name="Divergence">The first difference from the run that it was compared with; null if there is none.</param>
public sealed record CompletedRun(RunSetup Setup, RunReport Report, ushort[] Fingerprints, Divergence? Divergence)
{
    /// <summary>What each host has printed, by its name; empty for nodes that are no programs.</summary>
    public IReadOnlyDictionary<string, string> Logs { get; init; } = new Dictionary<string, string>();

    /// <summary>A sentence that says why this run may not repeat; null if it does.</summary>
    public string? Warning { get; init; }

    /// <summary>What programs have taken from this machine.</summary>
    internal ProgramInputs Inputs { get; init; } = ProgramInputs.None;

    /// <summary>The files that clients would have left on the user's machine.</summary>
    internal IReadOnlyList<WrittenFile> Written { get; init; } = [];

    /// <summary>The programs that have ended by themselves.</summary>
    internal IReadOnlyList<ProgramExit> Exits { get; init; } = [];

    /// <summary>All steps of a run with programs; null for other runs, which are repeated to record some.</summary>
    internal Recording? Steps { get; init; }

    /// <summary>The operations that client programs have begun, as steps of a script; empty for other runs.</summary>
    internal IReadOnlyList<ScriptedOperation> Invocations { get; init; } = [];

    /// <summary>What a run of programs has cost; null for other runs.</summary>
    internal ProgramWork? Work { get; init; }

    /// <summary>Whether it has begun at a snapshot.</summary>
    internal bool IsResumed { get; init; }

    /// <summary>The fault plan.</summary>
    public FaultPlan Plan => Setup.Plan;
}

/// <summary>The first difference between two runs.</summary>
/// <param name="Event">The number of the event, from 0.</param>
/// <param name="Time">Its time in this run.</param>
/// <param name="What">A description of the event in this run.</param>
public sealed record Divergence(long Event, TimeSpan Time, string What);
