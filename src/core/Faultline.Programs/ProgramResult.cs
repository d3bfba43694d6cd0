using System.Text.Json.Serialization;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Programs;

/// <summary>How a run of programs ended.</summary>
/// <param name="End">Why it ended.</param>
/// <param name="TraceHash">A hash of all that the programs did. Two runs with the same hash have done the same.</param>
/// <param name="VirtualTime">The virtual time that has passed.</param>
public sealed record ProgramResult(ProgramEnd End, ulong TraceHash, TimeSpan VirtualTime)
{
    /// <summary>Gets the programs that ended by themselves, in the order of their ends.</summary>
    public IReadOnlyList<ProgramExit> Exits { get; init; } = [];

    /// <summary>
    /// Gets the nodes for which the clients have waited in vain, or those that have not recovered at the end.
    /// </summary>
    public IReadOnlyList<NodeId> NotReady { get; init; } = [];

    /// <summary>Gets what the command for readiness has last written on the first of those nodes.</summary>
    public string LastProbe { get; init; } = "";

    /// <summary>Gets how far the run came.</summary>
    public RunPhase Phase { get; init; }

    /// <summary>Gets the time by which a long set-up has postponed the faults and the limit.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>Gets the clients that had not ended.</summary>
    public IReadOnlyList<NodeId> Running { get; init; } = [];

    /// <summary>Gets the test commands that have started, in that order.</summary>
    public IReadOnlyList<TestCommandRun> Commands { get; init; } = [];

    /// <summary>Gets the crash at which the run ended; null for none.</summary>
    public ProgramCrash? Crash { get; init; }

    /// <summary>Gets the other crashes, and the exits after which a program has started again.</summary>
    public IReadOnlyList<SurvivedCrash> Survived { get; init; } = [];

    /// <summary>Gets each node after the last fault; none if their recovery was not checked.</summary>
    public IReadOnlyList<NodeState> Nodes { get; init; } = [];

    /// <summary>Gets the end of the last fault that has begun; zero for none.</summary>
    public TimeSpan Healed { get; init; }

    /// <summary>Gets until when TCP's backoff let connections wait after a loss before that; zero for none.</summary>
    public TimeSpan BackoffEnd { get; init; }

    /// <summary>Gets the node whose set-up has not ended; otherwise null.</summary>
    internal NodeId? SettingUp { get; init; }

    /// <summary>Gets the command that should have ended the test, if no such command has run; otherwise null.</summary>
    public TestCommand? MissedEnding { get; init; }

    /// <summary>Gets whether any program has created, renamed, removed or written a file.</summary>
    public bool HasChangedFiles { get; init; }

    /// <summary>Gets the volumes that two running hosts have written, so that faults of a disk spare them.</summary>
    public IReadOnlyList<Mount> SharedVolumes { get; init; } = [];

    /// <summary>Gets the effect of each fault, in the order of the plan.</summary>
    public IReadOnlyList<FaultEffect> Effects { get; init; } = [];

    /// <summary>Gets the counts of the packets between hosts.</summary>
    public NetworkCounters Network { get; init; } = new();

    /// <summary>Gets the number of events of the simulated world.</summary>
    public long Events { get; init; }

    /// <summary>Gets the programs that had to be interrupted at a moment which chance decided: this run may not repeat.</summary>
    public IReadOnlyCollection<string> Unrepeatable { get; init; } = [];

    /// <summary>Gets a sentence that says why this run may not repeat; null if it does.</summary>
    public string? Warning { get; init; }

    /// <summary>Gets what programs have used that the simulator lacks or only pretends.</summary>
    public IReadOnlyList<ProgramDifference> Differences { get; init; } = [];

    /// <summary>Gets what its programs have missed outside the project.</summary>
    internal Outside.OutsideUse Outside { get; init; } = Programs.Outside.OutsideUse.None;

    /// <summary>Gets the files that the clients of containers would have left on the user's machine.</summary>
    public IReadOnlyList<WrittenFile> Written { get; init; } = [];

    /// <summary>Gets the programs and files that it has used.</summary>
    public ProgramInputs Inputs { get; init; } = ProgramInputs.None;

    /// <summary>Gets the assertions inside the programs, in the order in which they became known.</summary>
    public IReadOnlyList<ProgramAssertion> Assertions { get; init; } = [];

    /// <summary>Gets how near assertions have come to other results, where programs say so.</summary>
    public IReadOnlyList<AssertionGuidance> Guidance { get; init; } = [];

    /// <summary>Gets a sentence about the first assertion that could not be read; null for none.</summary>
    public string? BadMessage { get; init; }

    /// <summary>Gets what the probes have shown; null without any.</summary>
    internal Probing.ProbeResult? Probed { get; init; }

    /// <summary>Gets what a run of a cluster has cost; null for other runs.</summary>
    internal ProgramWork? Work { get; init; }

    /// <summary>Gets the exit code of the first program that failed; 0 if all ended well, and null if none ended the run.</summary>
    public int? ExitCode =>
        End != ProgramEnd.Exited ? null : Exits.FirstOrDefault(static exit => exit.ExitCode != 0)?.ExitCode ?? 0;
}

/// <summary>The end of a program.</summary>
/// <param name="Host">Its host.</param>
/// <param name="ExitCode">Its exit code, or 128 and the number of the signal that ended it.</param>
/// <param name="Time">The virtual time.</param>
public sealed record ProgramExit(NodeId Host, int ExitCode, TimeSpan Time)
{
    /// <summary>Gets whether it is not the program of a node that has ended, but the node's set-up.</summary>
    internal bool IsOfNodeSetup { get; init; }

    /// <summary>Gets the time at which the program has started; zero if that is not known.</summary>
    internal TimeSpan Started { get; init; }
}

/// <summary>Something that a program has used, and that does not do what it does on Linux.</summary>
/// <param name="Program">The name of the program.</param>
/// <param name="What">The kernel's name of the call, flag, option or file.</param>
/// <param name="Outcome">What the program has got instead.</param>
public sealed record ProgramDifference(string Program, string What, string Outcome)
{
    /// <summary>Gets whether runtimes only try it, and lose nothing but speed without it.</summary>
    [JsonIgnore]
    public bool IsProbe => What is "rseq" or "clone3" or nameof(IPPROTO_MPTCP);
}

/// <summary>The parts of a run of programs, in their order.</summary>
public enum RunPhase
{
    /// <summary>The nodes start.</summary>
    Starting,

    /// <summary>The command for the set-up runs.</summary>
    SettingUp,

    /// <summary>The clients run.</summary>
    Serving,

    /// <summary>The clients have been asked to end, so that the last command can run.</summary>
    Stopping,

    /// <summary>The last command runs.</summary>
    Finishing,

    /// <summary>The last command has ended.</summary>
    Finished,
}

/// <summary>Why a run of programs ended.</summary>
public enum ProgramEnd
{
    /// <summary>All clients have ended, or a node has failed.</summary>
    Exited,

    /// <summary>The virtual time was over.</summary>
    TimeLimit,

    /// <summary>All threads wait for each other, or for something that cannot come.</summary>
    Deadlock,
}
