using System.Net;
using Faultline.Programs;
using Faultline.Programs.Lines;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Images;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Engines;

/// <summary>All that differs between runs of simulated nodes and runs of unmodified programs.</summary>
internal abstract class RunEngine
{
    /// <summary>What its hosts offer to faults.</summary>
    public abstract HostFeatures Features { get; }

    /// <summary>The default settings of a run.</summary>
    public abstract RunSettings Defaults { get; }

    /// <summary>Identifies the code that determines a run.</summary>
    public abstract string Build { get; }

    /// <summary>Whether a run records all its steps, because nobody can see or copy the state of its nodes.</summary>
    public abstract bool IsRecorded { get; }

    /// <summary>What the guarantee <c>invariants</c> states.</summary>
    public virtual string Invariants => "no node fails an assertion";

    /// <summary>The times without faults that the system itself asks for; null for none.</summary>
    public virtual FaultFreeTimes? Times => null;

    /// <summary>The maximum number of events of all <see cref="FaultTrials"/> of one run.</summary>
    public abstract long MaxTrialEvents { get; }

    /// <summary>Performs the experiments that have a script; null if its runs have none.</summary>
    public virtual RunScript? Script => null;

    /// <summary>How its runs are made smaller.</summary>
    public abstract ShrinkRules Shrinking { get; }

    /// <summary>Gets the engine of a system.</summary>
    public static RunEngine Of(SystemDefinition system) => system switch
    {
        ProgramSystem programs => new ProgramEngine(programs),
        ILinePrograms lines => new LineEngine(system, lines),
        _ => new NodeEngine(system),
    };

    /// <summary>Returns why the engine cannot run with settings and a plan; null if it can.</summary>
    public virtual string? Validate(RunSettings settings, FaultPlan? plan) => null;

    /// <summary>Throws an <see cref="ArgumentException"/> if the options of a system do not fit together.</summary>
    public virtual void CheckFit(Cluster cluster)
    {
    }

    /// <summary>Gets whether clients are hosts on the network.</summary>
    public abstract bool HasClientHosts(Cluster cluster);

    /// <summary>Gets the kinds of faults that the settings ask for, as they suit the system.</summary>
    public abstract IReadOnlyList<FaultKind> KindsOf(RunSettings settings, Cluster cluster);

    /// <summary>Adds the faults that a run has whatever its seed draws.</summary>
    public virtual FaultPlan Complete(FaultPlan drawn, RunSettings settings, Cluster hosts) => drawn;

    /// <summary>Gets the names of the hosts of a run.</summary>
    public virtual HostNaming NamingIn(RunSettings settings) => HostNaming.None;

    /// <summary>Gets the installed files that a run starts. Other machines must have the same.</summary>
    public virtual IEnumerable<string> InstalledFiles(RunSettings settings) => [];

    /// <summary>Gets the images that a run starts.</summary>
    public virtual IReadOnlyList<RecordedImage> ImagesIn(RunSettings settings) => [];

    /// <summary>Gets the address of a host, as its programs print it.</summary>
    public virtual IPAddress AddressOf(NodeId host) => ProgramCluster.AddressOf(host);

    /// <summary>Gets the file of this machine that programs see at a path.</summary>
    public virtual string FileAt(string path) => path;

    /// <summary>Gets the duration of a run for which a search wants a certain time.</summary>
    public abstract TimeSpan SearchDuration(RunSettings asked, TimeSpan wanted);

    /// <summary>Gets how many nodes a changing majority leaves out; null for as many as the system may lose.</summary>
    public virtual int? MayBeAway(Cluster cluster) => null;

    /// <summary>Gets whether a search may change settings in this way.</summary>
    public virtual bool CanVary(RunSettings settings, RunSettings changed) => true;

    /// <inheritdoc cref="Runner.Run"/>
    public abstract CompletedRun Run(RunSetup setup, RunOptions options);

    /// <inheritdoc cref="Runner.Visit"/>
    public virtual void Visit(RunSetup setup, HostVisit visit, RunOptions options) => throw new BadInputException(
        $"{setup.System.Name} has no Linux hosts to look into: use `faultline step`, which shows the state of its nodes");

    /// <summary>Finds the faults that caused a wrong answer; null if there is none, or if they are unknown.</summary>
    public abstract FaultCause? FindCause(CompletedRun run, RunOptions options);
}
